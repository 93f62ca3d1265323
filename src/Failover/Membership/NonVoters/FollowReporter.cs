using Failover.Configuration;
using Failover.Diagnostics;
using Failover.Transport;
using Microsoft.Extensions.Logging;

namespace Failover.Membership;

/// <summary>Reports why a non-voting member cannot lead: in the status at once, and in the log if the problem lasts.</summary>
/// <param name="findLog">Returns the followed log, or null while this member is a voter.</param>
/// <param name="hasSession">Whether this member has a session with the coordinator.</param>
/// <param name="voters">The addresses of the voters.</param>
/// <param name="probe">Probes a voter's address.</param>
/// <param name="feed">Receives the reason.</param>
/// <param name="timeProvider">Measures how long the problem has lasted.</param>
/// <param name="logger">Receives events 2407 and 4050.</param>
internal sealed class FollowReporter(
    Func<NonVoterLog?> findLog,
    Func<bool> hasSession,
    CurrentVoters voters,
    Func<string, CancellationToken, Task<ProbeResult>> probe,
    ClusterFeed feed,
    TimeProvider timeProvider,
    ILogger logger)
{
    private static readonly TimeSpan WarnAfter = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan RepeatAfter = TimeSpan.FromMinutes(5);

    private long _since = timeProvider.GetTimestamp();
    private long? _warnedAt;

    /// <summary>To be called about once a second, never concurrently.</summary>
    public async Task CheckAsync(CancellationToken cancellationToken)
    {
        if (findLog() is not { } log)
        {
            return;
        }

        var problem = log.Problem;
        var unreachable = problem is null ? await FindUnreachableCoordinatorAsync(cancellationToken).ConfigureAwait(false) : null;
        var outage = hasSession() ? null
            : problem is not null ? $"No member to join: {problem}"
            : unreachable is var (name, at) ? $"This member cannot reach coordinator {name} at {at}, so it cannot lead."
            : log.Outage;
        if (outage != feed.Outage)
        {
            feed.Outage = outage;
            feed.Signal();
        }

        if (problem is null && unreachable is null)
        {
            (_since, _warnedAt) = (timeProvider.GetTimestamp(), null);
            return;
        }

        var lasted = timeProvider.GetElapsedTime(_since);
        if (lasted < WarnAfter || (_warnedAt is { } warned && timeProvider.GetElapsedTime(warned) < RepeatAfter))
        {
            return;
        }

        _warnedAt = timeProvider.GetTimestamp();
        if (unreachable is var (coordinator, address))
        {
            logger.CoordinatorUnreachable(coordinator, address, lasted.TotalSeconds);
        }
        else
        {
            logger.NobodyToJoin(lasted.TotalSeconds, problem!);
        }
    }

    private async Task<(string Member, string Address)?> FindUnreachableCoordinatorAsync(CancellationToken cancellationToken) =>
        !hasSession()
        && feed.Coordinator is { } coordinator
        && voters.Value.Members.TryGetValue(coordinator, out var address)
        && (await probe(coordinator, cancellationToken).ConfigureAwait(false)).Outcome != ProbeOutcome.Answered
            ? (coordinator, EndPointText.Format(address))
            : null;
}
