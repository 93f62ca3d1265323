using Failover.Diagnostics;
using Failover.Sessions;
using Microsoft.Extensions.Logging;

namespace Failover.Raft;

/// <summary>
/// Logs each step of a coordinator election, with its cause and the time since this member last had a coordinator. It decides nothing.
/// Thread-safe, and never blocks.
/// </summary>
internal sealed class ElectionTrace(VoterSet voters, QueuedLogger queue, TimeProvider time)
{
    private readonly Lock _lock = new();
    private volatile ResignationReason _resignation;
    private Contact _contact = new(null, 0, time.GetTimestamp(), CampaignTrigger.Startup);

    /// <summary>Called for every heartbeat, so it allocates only if there is something to log.</summary>
    /// <returns>Whether this member has just begun to follow the coordinator.</returns>
    public bool OnLeaderMessage(string coordinator, long raftTerm)
    {
        var before = Exchange(new Contact(coordinator, raftTerm, time.GetTimestamp(), CampaignTrigger.Timeout));
        var isNew = before.RaftTerm != raftTerm || before.Attempts > 0;
        if (isNew)
        {
            ReportFollowing(coordinator, raftTerm, before);
        }

        return isNew;
    }

    public void OnState(long raftTerm, long lastIndex, long lastTerm, TimeSpan remaining, TimeSpan timeout) =>
        queue.Post(LogLevel.Debug, (log, at) => log.VoterState(raftTerm, lastIndex, lastTerm, Ms(remaining), Ms(timeout), at));

    public void OnLeaderLost(string coordinator, long raftTerm, CampaignTrigger trigger, int rank, TimeSpan delay)
    {
        var silence = SilenceMs(Update(contact => contact with { Trigger = trigger }));
        queue.Post(LogLevel.Debug, (log, at) => log.CampaigningEarly(coordinator, raftTerm, trigger, silence, rank, Ms(delay), at));
    }

    public void OnCampaign(long raftTerm, TimeSpan delay)
    {
        var last = Update(contact => contact with { Attempts = contact.Attempts + 1 });
        var silence = SilenceMs(last);
        queue.Post(
            LogLevel.Debug,
            (log, at) => log.CampaignBegan(raftTerm, last.Trigger, last.Attempts, Ms(delay), last.Coordinator, silence, at));
    }

    public void OnRoundBegan(RaftRequest.Vote vote) =>
        queue.Post(LogLevel.Debug, (log, at) => log.RoundBegan(RoundOf(vote), vote.RaftTerm, voters.Quorum, voters.Members.Length, at));

    public void OnVoteDecided(string candidate, RaftRequest.Vote vote, RaftResponse response) => queue.Post(
        LogLevel.Debug, (log, at) => log.VoteDecided(RoundOf(vote), candidate, vote.RaftTerm, response.VoteResult, response.RaftTerm, at));

    public void OnVoteReceived(string voter, RaftRequest.Vote vote, VoteResult result) =>
        queue.Post(LogLevel.Debug, (log, at) => log.VoteReceived(RoundOf(vote), voter, vote.RaftTerm, result, at));

    /// <summary><paramref name="counted"/> has the other voters' results, and must not change afterwards.</summary>
    public void OnRoundEnded(RaftRequest.Vote vote, IReadOnlyList<(string Voter, VoteResult Result)> counted) =>
        queue.Post(LogLevel.Debug, (log, at) =>
        {
            string[] grantedBy = [voters.Self, .. counted.Where(each => each.Result == VoteResult.Granted).Select(each => each.Voter)];
            var outcome = grantedBy.Length >= voters.Quorum ? "Won" : DescribeDefeat([.. counted.Select(each => each.Result)]);
            var names = string.Join(", ", grantedBy);
            log.RoundEnded(RoundOf(vote), vote.RaftTerm, outcome, grantedBy.Length, voters.Quorum, names, at);
        });

    public void OnVictoryDiscarded(long raftTerm, string reason)
    {
        var silence = SilenceMs(Update(static contact => contact));
        queue.Post(LogLevel.Debug, (log, at) => log.VictoryDiscarded(raftTerm, reason, silence, at));
    }

    public void OnElected(long raftTerm)
    {
        _resignation = ResignationReason.Unknown;
        var before = Exchange(new Contact(voters.Self, raftTerm, time.GetTimestamp(), CampaignTrigger.OwnResignation));
        var silence = SilenceMs(before);

        // Event 2100 reports every new coordinator, so this one is needed only to explain an unplanned change.
        var level = before.Trigger is CampaignTrigger.Startup or CampaignTrigger.Resigned ? LogLevel.Debug : LogLevel.Information;
        queue.Post(level, (log, at) => log.Elected(level, raftTerm, before.Trigger, before.Attempts, silence, at));
    }

    public void OnFirstHeartbeatSent(string follower, long raftTerm) =>
        queue.Post(LogLevel.Debug, (log, at) => log.FirstHeartbeatSent(raftTerm, follower, at));

    /// <summary>Records the reason that <see cref="OnLeadershipEnded"/> logs.</summary>
    public void OnResigning(ResignationReason reason) => _resignation = reason;

    /// <summary><paramref name="otherwise"/> is the reason if this member has not resigned.</summary>
    public void OnLeadershipEnded(long raftTerm, TimeSpan sinceQuorum, ResignationReason otherwise)
    {
        Update(contact => contact.RaftTerm == raftTerm ? contact with { At = time.GetTimestamp() } : contact);
        var reason = _resignation;
        if (reason == ResignationReason.Unknown)
        {
            reason = otherwise;
        }

        var level = Severity.OfRoutine(isExpected: reason is ResignationReason.Requested or ResignationReason.Closed);
        queue.Post(level, (log, at) => log.CoordinationEnded(level, raftTerm, reason, Ms(sinceQuorum), at));
    }

    private string DescribeDefeat(VoteResult[] others)
    {
        if (others.Contains(VoteResult.StaleTerm))
        {
            return "LaterTerm";
        }

        var responded = 1 + others.Count(result => result is not (VoteResult.Unreachable or VoteResult.NoResponse));
        return responded < voters.Quorum ? "NoMajority" : "Denied";
    }

    private static string RoundOf(RaftRequest.Vote vote) => vote.IsPreVote ? "PreVote" : "Vote";

    private static long Ms(TimeSpan duration) => (long)duration.TotalMilliseconds;

    private long SilenceMs(Contact last) => Ms(time.GetElapsedTime(last.At));

    private void ReportFollowing(string coordinator, long raftTerm, Contact before)
    {
        var silence = SilenceMs(before);
        if (before.RaftTerm == raftTerm)
        {
            queue.Post(LogLevel.Information, (log, at) => log.CoordinatorReturned(coordinator, raftTerm, silence, at));
        }
        else
        {
            queue.Post(LogLevel.Debug, (log, at) => log.FirstHeartbeatReceived(raftTerm, coordinator, silence, at));
        }
    }

    private Contact Exchange(Contact next)
    {
        using var scope = _lock.EnterScope();
        (var before, _contact) = (_contact, next);
        return before;
    }

    private Contact Update(Func<Contact, Contact> change)
    {
        using var scope = _lock.EnterScope();
        return _contact = change(_contact);
    }

    /// <summary>This member's last contact with a coordinator, why it would campaign now, and how often it has since.</summary>
    private readonly record struct Contact(string? Coordinator, long RaftTerm, long At, CampaignTrigger Trigger, int Attempts = 0);
}
