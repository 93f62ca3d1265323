using System.Runtime.CompilerServices;
using Failover.Audit;
using Failover.Configuration;
using Failover.Diagnostics;
using Failover.Driver;
using Failover.Elections;
using Failover.Leaderships;
using Failover.Leases;
using Failover.Membership;
using Failover.Operations;
using Failover.Sessions;
using Failover.Shared;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.Administration;

/// <summary>Implements the management operations on this member. Thread-safe.</summary>
internal sealed class FailoverOperations(
    ClusterSettings settings,
    CurrentVoters voters,
    FailoverRegistrations registrations,
    IMemberDriver driver,
    HostStart start,
    ClusterFeed feed,
    CurrentLease lease,
    FailoverMetrics metrics,
    AlertReceivers alerts,
    [FromKeyedServices(FailoverClock.Key)] TimeProvider timeProvider) : IPlanOperations
{
    private const string NotRunning = "this member has not started yet, or is stopping";
    private const string OutcomeUnknown = "the outcome is unknown; repeat the command with the same key to find out";
    private const int MaxAuditRecords = AuditTrail.Length;

    /// <summary>Two seconds in total. The new leader usually starts immediately, but takes longer on a busy machine.</summary>
    private const int MaxGapPolls = 100;

    private static readonly TimeSpan GapPoll = TimeSpan.FromMilliseconds(20);

    public ClusterStatus Status
    {
        get
        {
            var state = feed.State;
            var pending = new LazyList<PendingPlan>(() => PendingPlans.Find(state, timeProvider.GetUtcNow()));
            var status = StatusOf(state).WithMissingLinks(feed.FindMissingLinks());
            return status with { PendingPlans = pending, StuckServices = feed.StuckServices };
        }
    }

    public string? Outage => lease.Value?.Remaining > TimeSpan.Zero ? null : OutageText.Of(settings.Self, feed.Outage?.Text);

    public string? Failure => feed.Failure;

    public ElectionStatus? FindElection(string name)
    {
        ArgumentNullException.ThrowIfNull(name);
        var state = feed.State;
        var voterNames = state.VotersOr([.. voters.Value.Members.Keys]);
        return state.Elections.TryGetValue(name, out var election)
            ? ElectionStatusMapping.Of(state, election, feed.KeySourceProblems, voterNames, FailuresIn(state)) with { Outage = Outage }
            : null;
    }

    public async IAsyncEnumerable<ClusterStatus> WatchAsync([EnumeratorCancellation] CancellationToken cancellationToken = default)
    {
        while (true)
        {
            var changed = feed.NextChange;
            yield return Status;
            start.ThrowIfBlockingStartup("changes of the cluster", cancellationToken);
            await changed.WaitAsync(cancellationToken).ConfigureAwait(false);
        }
    }

    public IReadOnlyList<AuditRecord> ReadAudit(long after, int most)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(after);
        ArgumentOutOfRangeException.ThrowIfLessThan(most, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(most, MaxAuditRecords);
        return feed.State.Audit.After(after, most);
    }

    public IReadOnlyList<AuditRecord> ReadDecisions(long after)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(after);
        return [.. feed.State.Audit.Decisions.Records.Where(record => record.Number > after)];
    }

    public async Task<OperatorResult> ExecuteAsync(OperatorCommand command, CancellationToken cancellationToken = default)
    {
        var result = await SendAsync(command, cancellationToken).ConfigureAwait(false);
        var elections = feed.State.Elections;
        if (result.Outcome is not (OperatorOutcome.NotFound or OperatorOutcome.Invalid)
            || command.About is not { } name
            || elections.ContainsKey(name)
            || ElectionNames.Hint(name, elections.Keys) is not { } hint)
        {
            return result;
        }

        // Added here and not by the coordinator, whose message is recorded in the audit trail.
        return result with { Message = $"{result.Message}; {hint}" };
    }

    public Task<OperatorResult> ExecuteMoveAsync(OperatorCommand command) => SubmitAsync(command, CancellationToken.None);

    private async Task<OperatorResult> SendAsync(OperatorCommand command, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(command);
        command = command with { By = WithReasonOnOneLine(command.By) };
        if (FindProblem(command) is { } problem)
        {
            var (field, message) = problem;
            await RecordRefusalAsync(command, field, message, cancellationToken).ConfigureAwait(false);
            return new OperatorResult(command.By.Key, OperatorOutcome.Invalid, $"{field}: {message}", command.About) { Field = field };
        }

        return await SubmitAsync(command, cancellationToken).ConfigureAwait(false);
    }

    private async Task<OperatorResult> SubmitAsync(OperatorCommand command, CancellationToken cancellationToken)
    {
        if (!driver.HasStarted)
        {
            return Unavailable(command, NotRunning);
        }

        // Avoid a deadlock: the command waits for the release of the leadership, which waits for the calling leader service.
        var callersLeadership = EndsLeadershipOfCaller(command) ? LeaderServiceRunner.CurrentLeadership!.Token : CancellationToken.None;
        using var timeout = new CancellationTokenSource(settings.OperationTimeout, timeProvider);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token, callersLeadership);
        CommandReply reply;
        try
        {
            reply = await driver.ExecuteAsync(command, linked.Token).ConfigureAwait(false);
        }
        catch (FailoverException) when (!driver.HasStarted)
        {
            // The start has failed, or was cancelled, since the check above.
            return Unavailable(command, NotRunning);
        }

        if (reply.Result is { } result)
        {
            return result;
        }

        cancellationToken.ThrowIfCancellationRequested();
        if (callersLeadership.IsCancellationRequested)
        {
            return reply.WasSent
                ? Unknown(
                    command,
                    "the command is in progress and is waiting for the leader service that sent it: let ExecuteAsync return. " +
                    "To get the outcome, repeat the command with the same key from outside the service")
                : Unavailable(
                    command,
                    $"the leader service that sent it must end first, because its leadership of {command.About} is being released; " +
                    "nothing was done");
        }

        if (!timeout.IsCancellationRequested)
        {
            return reply.WasSent
                ? Unknown(command, $"this member stopped before the response arrived: {OutcomeUnknown}")
                : Unavailable(command, NotRunning);
        }

        if (reply.WasSent && DescribePendingRelease(command) is { } pending)
        {
            return Unknown(command, pending);
        }

        var missing = await DescribeMissingAsync().ConfigureAwait(false);
        return reply.WasSent
            ? Unknown(command, $"no response within {settings.OperationTimeout.TotalSeconds:0.###} s: {OutcomeUnknown}{missing}")
            : Unavailable(
                command,
                $"no coordinator was reached within {settings.OperationTimeout.TotalSeconds:0.###} s, and nothing was done{missing}");
    }

    public Task<BulkResult> ExecuteAllAsync(IReadOnlyList<OperatorCommand> commands, CancellationToken cancellationToken = default)
    {
        // Read the stored results before anything is sent. The state keeps only the latest ones, so in a retry, the commands that are
        // executed again would evict the results of the others.
        var stored = feed.State.Results;
        return BulkExecution.ExecuteAllAsync(
            this,
            commands,
            (command, token) => !command.DryRun && stored.TryGetValue(command.By.Key ?? "", out var result)
                ? Task.FromResult(result.For(command.By))
                : SendAsync(command, token),
            BulkExecution.MaxCommandsAtOnce,
            cancellationToken);
    }

    public async Task<DrainResult> DrainAsync(
        OperatorCommand.DrainMember command, bool approve, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(command);
        if (!approve)
        {
            return DrainResult.Of(await ExecuteAsync(command, cancellationToken).ConfigureAwait(false));
        }

        command = command with { By = WithReasonOnOneLine(command.By) };
        return await new ApprovedDrain(this, feed, command, settings.OperationTimeout, timeProvider).RunAsync(cancellationToken)
            .ConfigureAwait(false);
    }

    public async Task<OperatorResult> DrillAsync(OperatorCommand.HandOverLeadership there, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(there);

        // Reject a malformed command under the drill's own key, not a step's key.
        return FindProblem(there) is null
            ? await new Drill(this, there).RunAsync(cancellationToken).ConfigureAwait(false)
            : await ExecuteAsync(there, cancellationToken).ConfigureAwait(false);
    }

    public Task<BalanceReport> BalanceAsync(
        OperatorNote by, IReadOnlySet<string>? elections = null, bool dryRun = false, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(by);
        return BalanceAsync(new BalanceRequest(by) { Elections = elections, DryRun = dryRun }, cancellationToken);
    }

    public Task<BalanceReport> BalanceAsync(BalanceRequest request, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(request);

        // The selection and the plan use the same state, or a new key would make a selected group look partly selected.
        var (state, by) = (feed.State, WithReasonOnOneLine(request.By));
        var scope = new PlanScope
        {
            Elections = request.Resolve(StatusOf(state), cancellationToken),
            Approves = request.Approve,
            IncludesChosen = request.IncludeChosen,
        };
        var balance = new Balance(this, feed, scope, by, timeProvider);
        if (!request.Approve)
        {
            return request.DryRun ? balance.DryRunAsync(state, cancellationToken) : balance.RunAsync(state, cancellationToken);
        }

        return PlanApprovals.WhyNotApprover(by) is { } problem
            ? throw new ArgumentException(problem, nameof(request))
            : balance.ApproveAsync(state, request, settings.OperationTimeout, cancellationToken);
    }

    public async Task<Explanation?> ExplainAsync(string election, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(election);
        if (!driver.HasStarted)
        {
            throw new FailoverException("This member has not started yet, or is stopping.");
        }

        using var timeout = new CancellationTokenSource(settings.OperationTimeout, timeProvider);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
        try
        {
            var explanation = await driver.ExplainAsync(election, linked.Token).ConfigureAwait(false);

            // Added here and not by the coordinator, so that the explanation agrees with this member's status.
            return explanation is not null && FindElection(election) is { } status
                ? FailingWorkText.AddTo(explanation, status)
                : explanation;
        }
        catch (OperationCanceledException error) when (!cancellationToken.IsCancellationRequested)
        {
            throw new FailoverException(
                $"No coordinator responded to the request to explain '{election}' within {settings.OperationTimeout.TotalSeconds:0.###} " +
                $"s{await DescribeMissingAsync().ConfigureAwait(false)}.",
                error);
        }
    }

    /// <summary>
    /// The time without an acting leader before the given term, in milliseconds, as measured by the coordinator; null if unknown.
    /// </summary>
    public async Task<double?> FindGapAsync(string election, long term, CancellationToken cancellationToken)
    {
        using var timer = new PeriodicTimer(GapPoll, timeProvider);
        for (var tries = 0; tries < MaxGapPolls; tries++)
        {
            Explanation? explanation;
            try
            {
                explanation = await ExplainAsync(election, cancellationToken).ConfigureAwait(false);
            }
            catch (FailoverException)
            {
                return null;
            }

            if (explanation is null || explanation.Term != term)
            {
                return null;
            }

            if (explanation.GapMs is { } gap)
            {
                return gap;
            }

            await timer.WaitForNextTickAsync(cancellationToken).ConfigureAwait(false);
        }

        return null;
    }

    public Task<AlertTest> TestAlertsAsync(CancellationToken cancellationToken = default) =>
        alerts.TestAsync(settings.ClusterId, settings.Self, cancellationToken);

    private static OperatorNote WithReasonOnOneLine(OperatorNote by) =>
        by.Reason is { } reason ? by with { Reason = PlainText.OneLine(reason) } : by;

    private ClusterStatus StatusOf(ClusterState state) => ClusterStatusMapping.Of(
        state,
        settings,
        voters.Value,
        feed.Coordinator,
        feed.Outage,
        lease.Value,
        metrics.Certificates,
        feed.Rejections,
        feed.KeySourceProblems,
        FailuresIn(state));

    /// <summary>Null without a session, because this member then cannot know whether a term has lasted.</summary>
    private RepeatedFailureReader? FailuresIn(ClusterState state) =>
        lease.Value?.Remaining > TimeSpan.Zero ? new RepeatedFailureReader(state, feed.Clock.Now) : null;

    private FieldProblem? FindProblem(OperatorCommand command)
    {
        if (command.FindProblem() is { } problem)
        {
            return problem;
        }

        if (command is OperatorCommand.ChangeMember { GivenAddress: { } address }
            && !MemberAddress.TryParse(address.Trim(), out _, out var wrong))
        {
            return new FieldProblem("address", wrong);
        }

        return command is OperatorCommand.SetPolicy { Policy.Name: var name } change && !IsKnownPolicy(name, change.Election)
            ? new FieldProblem("policy.name", $"'{name}' is not a policy; there are {string.Join(", ", registrations.PolicyNames)}")
            : null;
    }

    /// <summary>A dedicated voter registers no custom policy, and knows one only from the elections that use it.</summary>
    private bool IsKnownPolicy(string policy, string electionName)
    {
        if (registrations.PolicyNames.Contains(policy))
        {
            return true;
        }

        return FindElection(electionName) is { } election
            && (policy == election.Policy.Name || policy == election.ConfiguredPolicy?.Name);
    }

    /// <summary>Records the rejection of a malformed command in the audit trail, if the command has a valid actor.</summary>
    private async Task RecordRefusalAsync(OperatorCommand command, string field, string message, CancellationToken cancellationToken)
    {
        if (CommandFields.CheckActor(command.By.Actor) is null)
        {
            var election = command.About is { } about && NameSyntax.IsValidElection(about) ? about : null;
            await new RejectionRecorder(this, timeProvider).RecordAsync(
                command.VerbName, election, field, $"{field}: {message}", command.By, cancellationToken).ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Explains a timeout that the leader has caused, or returns null. A forced handover ends without the leader. Without a coordinator,
    /// the leader may have released the election although that cannot be committed.
    /// </summary>
    private string? DescribePendingRelease(OperatorCommand command) =>
        feed.Coordinator is not null
        && command.About is { } name
        && FindElection(name) is { Outage: null, Leader: not null, HandOver: { Force: false } handOver }
        && handOver.By.Key == command.By.Key
            ? $"{StuckLeaderText.Describe(handOver.From, name)}, so {OutcomeUnknown}. {StuckLeaderText.Remedy(handOver.From)}"
            : null;

    private static bool EndsLeadershipOfCaller(OperatorCommand command) =>
        command
            is OperatorCommand.HandOverLeadership
                or OperatorCommand.ResignLeader
                or OperatorCommand.DeposeLeader
                or OperatorCommand.PromoteMember
        && string.Equals(LeaderServiceRunner.CurrentLeadership?.Election, command.About, StringComparison.Ordinal);

    private static OperatorResult Unknown(OperatorCommand command, string message) =>
        new(command.By.Key, OperatorOutcome.Unknown, message, command.About);

    private static OperatorResult Unavailable(OperatorCommand command, string message) =>
        new(command.By.Key, OperatorOutcome.Unavailable, message, command.About);

    private async Task<string> DescribeMissingAsync()
    {
        if (settings.StartsAsNonVoter)
        {
            return feed.Outage is { } outage ? $"; {outage.Text}" : "";
        }

        var missing = await driver.FindMissingAsync().ConfigureAwait(false);
        var total = voters.Value.Members.Count;
        return missing.Count == 0
            ? "; all members are reachable"
            : $"; no response from {string.Join(", ", missing)} ({total - missing.Count} of {total} " +
                $"members are reachable, and a quorum is {VoterSet.QuorumOf(total)})";
    }
}
