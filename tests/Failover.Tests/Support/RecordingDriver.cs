using System.Threading.Channels;
using Failover.Driver;
using Failover.Operations;
using Failover.Sessions;

namespace Failover.Tests;

/// <summary>A driver that records its calls.</summary>
internal sealed class RecordingDriver : IMemberDriver
{
    private readonly Channel<string> _calls = Channel.CreateUnbounded<string>();

    public Func<string, string?, Task<ElectionSnapshot>> HandOver { get; set; } = (_, _) => throw new InvalidOperationException("not expected");

    public Func<long, CancellationToken, Task<bool>> Confirm { get; set; } = (_, _) => Task.FromResult(true);

    public Action<string, long> Resigning { get; set; } = (_, _) => { };

    public bool HasStarted { get; set; } = true;

    public Func<Task<CommandReply>> OnExecute { get; set; } = () => throw new InvalidOperationException("not expected");

    public bool IsHealthy { get; set; } = true;

    public IReadOnlyList<StuckRun> Stuck { get; private set; } = [];

    public bool HasCalls => _calls.Reader.Count > 0;

    public Task<string> NextAsync() => _calls.Reader.ReadAsync().SoonAsync();

    public void ReportHealth(bool isHealthy, string? reason) => Record(isHealthy ? "healthy" : $"unhealthy: {reason}");

    public void ReportReleased(string election, long term) => Record($"released {election} {term}");

    public void Resign(string election, long term, VacancyCause cause, string? reason)
    {
        Record($"resign {election} {term} {cause}: {reason}");
        Resigning(election, term);
    }

    public void ReportFatalFailure(string election, long term, string reason) => Record($"fatal {election} {term}: {reason}");

    public void ReportStuckServices(IReadOnlyList<StuckRun> runs) => Stuck = runs;

    public void FailTerm(string election, long term, string reason) => Record($"fail {election} {term}: {reason}");

    public void BeginShutdown() => Record("shutdown");

    public void ReportPosition(string election, long position) => Record($"position {election} {position}");

    public Task<ElectionSnapshot> HandOverAsync(string election, string? target, CancellationToken cancellationToken) =>
        HandOver(election, target);

    public Task<bool> ConfirmAsync(string election, long term, CancellationToken cancellationToken) => Confirm(term, cancellationToken);

    public Task<CommandReply> ExecuteAsync(OperatorCommand command, CancellationToken cancellationToken) => OnExecute();

    public Task<Explanation?> ExplainAsync(string election, CancellationToken cancellationToken) => throw new InvalidOperationException("not expected");

    public Task<IReadOnlyList<string>> FindMissingAsync() => Task.FromResult<IReadOnlyList<string>>([]);

    private void Record(string call) => _calls.Writer.TryWrite(call);
}
