using Failover.Audit;
using Failover.Operations;

namespace Failover.TestSupport;

/// <summary>The base of fake operations. Queries are derived from <see cref="Status"/>, and a fake overrides what its tests call.</summary>
internal abstract class OperationsStub : IFailoverOperations
{
    public abstract ClusterStatus Status { get; }

    public string? Outage => Status is { HasSession: false } status ? OutageText.Of(status.Member, status.Outage) : null;

    public string? Failure { get; set; }

    public ElectionStatus? FindElection(string name) => Status.Elections.FirstOrDefault(election => election.Name == name);

    public virtual IAsyncEnumerable<ClusterStatus> WatchAsync(CancellationToken cancellationToken = default) =>
        throw new NotSupportedException();

    public virtual IReadOnlyList<AuditRecord> ReadAudit(long after, int most) => [];

    public virtual IReadOnlyList<AuditRecord> ReadDecisions(long after) =>
        [.. ReadAudit(after, AuditTrail.Length).Where(OperatorDecisions.IsDecision)];

    public virtual Task<OperatorResult> ExecuteAsync(OperatorCommand command, CancellationToken cancellationToken = default) =>
        throw new NotSupportedException();

    public Task<BulkResult> ExecuteAllAsync(IReadOnlyList<OperatorCommand> commands, CancellationToken cancellationToken = default) =>
        BulkExecution.ExecuteAllAsync(this, commands, ExecuteAsync, BulkExecution.MaxCommandsAtOnce, cancellationToken);

    public virtual async Task<DrainResult> DrainAsync(
        OperatorCommand.DrainMember command, bool approve, CancellationToken cancellationToken = default) =>
        approve ? throw new NotSupportedException() : DrainResult.Of(await ExecuteAsync(command, cancellationToken));

    public virtual Task<OperatorResult> DrillAsync(
        OperatorCommand.HandOverLeadership there, CancellationToken cancellationToken = default) => throw new NotSupportedException();

    public virtual Task<BalanceReport> BalanceAsync(
        OperatorNote by, IReadOnlySet<string>? elections = null, bool dryRun = false, CancellationToken cancellationToken = default) =>
        throw new NotSupportedException();

    public Task<BalanceReport> BalanceAsync(BalanceRequest request, CancellationToken cancellationToken) =>
        request.Approve || request.IncludeChosen
            ? throw new NotSupportedException()
            : BalanceAsync(request.By, request.Resolve(Status, cancellationToken), request.DryRun, cancellationToken);

    public virtual Task<Explanation?> ExplainAsync(string election, CancellationToken cancellationToken = default) =>
        throw new NotSupportedException();

    public virtual Task<AlertTest> TestAlertsAsync(CancellationToken cancellationToken = default) => throw new NotSupportedException();
}
