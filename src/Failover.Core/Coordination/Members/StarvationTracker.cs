using Failover.Sessions;

namespace Failover.Coordination.Members;

/// <summary>
/// Tracks whose thread pools are starved. A starved member keeps renewing, but cannot connect, vote, store an entry or run a leader
/// service (docs/design/coordinator.md). A member of an earlier release reports nothing, so it is neither starved nor known to be prompt.
/// </summary>
internal sealed class StarvationTracker(TermContext context)
{
    private static readonly TimeSpan StallTime = TimeSpan.FromSeconds(10);

    /// <summary>The latest report of each open session. It outlives the session's channel.</summary>
    private readonly Dictionary<SessionId, Received> _reports = [];

    public bool IsAnyStarved => _reports.Values.Any(received => received.IsStarved);

    /// <summary>Whether an entry would wait for a starved voter: the coordinator, or one without which there is no majority.</summary>
    public bool WouldDelayEntry
    {
        get
        {
            SessionId[] voters = [.. context.OpenSessions.Select(session => session.Id).Where(IsVoter)];
            SessionId[] starved = [.. voters.Where(IsStarved)];
            return starved.Any(IsSelf) || (starved.Length > 0 && voters.Length - starved.Length < Quorum);
        }
    }

    private int Quorum => VoterSet.QuorumOf(context.Voters.Count);

    public bool IsStarved(SessionId session) => _reports.TryGetValue(session, out var received) && received.IsStarved;

    /// <summary>Whether the pool is starved and makes no progress. A pool that is only slow can still stop a leader service.</summary>
    public bool IsStalled(SessionId session) =>
        _reports.TryGetValue(session, out var received) && received.IsStarved && context.Now - received.ProgressAt >= StallTime;

    public void Record(Link link, ThreadPoolReport? report)
    {
        if (report is not null)
        {
            var lease = link.Session.Lease?.Lease ?? context.Settings.Timing.Lease;
            _reports[link.Id] = new Received(report, lease, context.Now, FindLastProgress(link.Id, report, lease));
        }
    }

    /// <summary>Removes the report of a closed session.</summary>
    public void Forget(SessionId session) => _reports.Remove(session);

    /// <inheritdoc cref="Coordinator.NeedsSuccessor" />
    public bool NeedsSuccessor(ThreadPoolReport own, Func<string, bool> hasRaftChannel)
    {
        // Voters that the same spike has starved need up to a probe interval and a renewal interval to report that.
        var (timing, delay) = (context.Settings.Timing, TimeSpan.FromMilliseconds(own.DelayMs));
        if (delay < (timing.Lease / 2) + timing.RenewalInterval)
        {
            return false;
        }

        // Only a member without a channel needs the thread pool, to accept its next connection or to confirm its crash.
        if (context.OpenSessions.All(session => context.Links.Of(session.Id) is not null))
        {
            return false;
        }

        var starvedSince = context.Now - delay;
        var electors = _reports.Keys.Count(session =>
            IsVoter(session) && !IsSelf(session) && hasRaftChannel(session.Member) && CouldVote(session, starvedSince));
        return electors >= Quorum;
    }

    /// <summary>The reported age falls whenever a probe has run.</summary>
    private TimeSpan FindLastProgress(SessionId session, ThreadPoolReport report, TimeSpan lease)
    {
        if (!_reports.TryGetValue(session, out var previous))
        {
            return context.Now - TimeSpan.FromMilliseconds(report.DelayMs);
        }

        return report.AgeMs < previous.Report.AgeMs || !report.IsStarved(lease) ? context.Now : previous.ProgressAt;
    }

    private bool CouldVote(SessionId voter, TimeSpan starvedSince)
    {
        var received = _reports[voter];
        if (!received.Report.IsPrompt(received.Lease))
        {
            return false;
        }

        if (context.Links.Of(voter) is null)
        {
            // It cannot send a newer report, and its session expires within a lease.
            return true;
        }

        // A probe from before this coordinator's starvation proves nothing, because one load spike may have starved both.
        var probedAt = received.At - TimeSpan.FromMilliseconds(received.Report.AgeMs);
        return probedAt >= starvedSince && context.Now - received.At < received.Lease / 2;
    }

    private bool IsVoter(SessionId session) => context.Voters.Contains(session.Member);

    private bool IsSelf(SessionId session) => session.Member == context.Settings.Self;

    private readonly record struct Received(ThreadPoolReport Report, TimeSpan Lease, TimeSpan At, TimeSpan ProgressAt)
    {
        public bool IsStarved => Report.IsStarved(Lease);
    }
}
