using Failover.Elections;
using Failover.Sessions;

namespace Failover.Coordination.Members;

/// <summary>Candidate data that is not in the log: connectivity, starvation, reported positions and leadership counts.</summary>
internal sealed class CandidateTracker(TermContext context, CrashDetector crashes, StarvationTracker starvation) : ICandidateTracker
{
    private readonly Dictionary<(string Election, string Member), ReportedPosition> _positions = [];

    /// <summary>How many elections each member leads, including planned promotions.</summary>
    private readonly Dictionary<string, int> _leaderships = [];

    /// <summary>How many partitions each member leads, by set. A set is counted on first use, in <see cref="_counted"/>.</summary>
    private readonly Dictionary<string, Dictionary<string, int>> _partitions = [];

    /// <summary>The state in the last <see cref="SetLeaderships"/>.</summary>
    private ClusterState _counted = context.State;

    /// <summary>How many requests propose each member, including planned ones.</summary>
    private readonly Dictionary<string, int> _proposals = [];

    /// <summary>The same by partition set, counted like <see cref="_partitions"/>.</summary>
    private readonly Dictionary<string, Dictionary<string, int>> _proposedPartitions = [];

    /// <summary>When each member's latest acknowledgement becomes too old for rule 8. It outlasts the member's channel.</summary>
    private readonly Dictionary<string, TimeSpan> _lateAt = [];

    public string Coordinator => context.Settings.Self;

    /// <summary>When a new coordinator stops waiting for sessions to reconnect.</summary>
    public TimeSpan ReconnectDeadline => context.Since + context.Settings.SettleTime;

    public IneligibilityReason? WhyUnavailable(SessionId session) => context.Links.Of(session) switch
    {
        null => IneligibilityReason.NotConnected,
        _ when crashes.IsClosing(session) => IneligibilityReason.SessionIsClosing,
        { IsLeaving: true } => IneligibilityReason.ShuttingDown,
        { LastAcknowledged: null } => IneligibilityReason.NotConfirmed,
        var link when !link.HasAcknowledged(AcknowledgementCutoff(link)) => IneligibilityReason.NoRecentAcknowledgement,
        _ => null,
    };

    public bool IsStarved(SessionId session) => starvation.IsStarved(session);

    /// <inheritdoc cref="StarvationTracker.IsStalled" />
    public bool IsStalled(SessionId session) => starvation.IsStalled(session);

    public long PositionOf(string election, string member)
    {
        if (!_positions.TryGetValue((election, member), out var reported))
        {
            return 0;
        }

        // A position describes the data of one process. It outlasts that process's session, but a restarted member may have lost the data.
        var hasRestarted = context.State.SessionOf(member) is { } open && open.Process != reported.Process;
        return hasRestarted ? 0 : reported.Value;
    }

    public int LeadershipsOf(string member) => _leaderships.GetValueOrDefault(member);

    public int PartitionsOf(string set, string member) => CountPartitions(set).GetValueOrDefault(member);

    public int ProposalsOf(string member) => _proposals.GetValueOrDefault(member);

    public int ProposalsOf(string set, string member) => CountProposals(set).GetValueOrDefault(member);

    public void ReportPosition(string election, Link link, long position)
    {
        if (!IsReplaced(link))
        {
            _positions[(election, link.Id.Member)] = new ReportedPosition(link.Session.Process, position);
        }
    }

    /// <summary>Call this after each renewal, for <see cref="LateSince"/>.</summary>
    public void Renewed(Link link)
    {
        if (link.LastAcknowledged is { } acknowledged)
        {
            _lateAt[link.Id.Member] = acknowledged + (context.Now - AcknowledgementCutoff(link));
        }
    }

    /// <summary>For a late member, when its last acknowledgement became too old, or when this coordinator started if it has none.</summary>
    public TimeSpan LateSince(string member) => _lateAt.GetValueOrDefault(member, context.Since);

    /// <summary>Removes the data of a non-voting member that has left and may never return.</summary>
    public void Forget(string member)
    {
        _lateAt.Remove(member);
        ForgetPositions((_, owner) => owner == member);
    }

    public void ForgetPosition(string election, Link link)
    {
        if (!IsReplaced(link))
        {
            _positions.Remove((election, link.Id.Member));
        }
    }

    /// <summary>Removes the positions that match a condition on their election and member.</summary>
    public void ForgetPositions(Func<string, string, bool> isObsolete)
    {
        foreach (var position in _positions.Keys.Where(position => isObsolete(position.Election, position.Member)).ToArray())
        {
            _positions.Remove(position);
        }
    }

    /// <summary>Resets the counts to those of the given state. The promotions of this round are added afterwards.</summary>
    public void SetLeaderships(ClusterState state, IReadOnlyDictionary<string, int> leaderships)
    {
        _counted = state;
        _partitions.Clear();
        _proposedPartitions.Clear();
        _leaderships.Clear();
        foreach (var (member, count) in leaderships)
        {
            _leaderships[member] = count;
        }
    }

    public void AddLeadership(string member, PartitionInfo? partition)
    {
        _leaderships[member] = LeadershipsOf(member) + 1;
        if (partition is not null)
        {
            CountPartitions(partition.Set)[member] = PartitionsOf(partition.Set, member) + 1;
        }
    }

    /// <summary>Resets the counts to the given ones. The requests of this round are added afterwards.</summary>
    public void SetProposals(IReadOnlyDictionary<string, int> proposals)
    {
        _proposals.Clear();
        foreach (var (member, count) in proposals)
        {
            _proposals[member] = count;
        }
    }

    /// <summary>Counts a planned request, or a planned change of its candidate.</summary>
    public void MoveProposal(SessionId? from, SessionId? to, PartitionInfo? partition)
    {
        if (from is { Member: var former })
        {
            AddProposals(former, partition, -1);
        }

        if (to is { Member: var next })
        {
            AddProposals(next, partition, 1);
        }
    }

    /// <summary>
    /// Rule 8: a member can be promoted only if it has acknowledged the confirmation of a renewal received since this time. The
    /// coordinator's own session is allowed an older one.
    /// </summary>
    public TimeSpan AcknowledgementCutoff(Link link)
    {
        var lease = link.Session.Lease?.Lease ?? context.Settings.Timing.Lease;
        return context.Now - (link.Id.Member == context.Settings.Self ? lease * 3 / 4 : lease / 2);
    }

    /// <summary>Whether this coordinator is new and still waiting for a candidate with an open session to reconnect.</summary>
    public bool AwaitsReconnections(ClusterState state, ElectionState election) =>
        context.Now < ReconnectDeadline
        && state.Members.Values.Any(member => member.Session is { } session
            && election.Candidates.ContainsKey(member.Name)
            && context.Links.Of(session.Id) is null or { LastAcknowledged: null });

    /// <summary>Whether the member has opened a later session. The earlier one's channel can still deliver messages.</summary>
    private bool IsReplaced(Link link) => link.Id.Incarnation < context.State.LastIncarnationOf(link.Id.Member);

    private void AddProposals(string member, PartitionInfo? partition, int count)
    {
        _proposals[member] = ProposalsOf(member) + count;
        if (partition is not null)
        {
            CountProposals(partition.Set)[member] = ProposalsOf(partition.Set, member) + count;
        }
    }

    private Dictionary<string, int> CountPartitions(string set) => CountByMember(_partitions, set, election => election.Leader);

    private Dictionary<string, int> CountProposals(string set) =>
        CountByMember(_proposedPartitions, set, election => election.Request?.Candidate);

    private Dictionary<string, int> CountByMember(
        Dictionary<string, Dictionary<string, int>> cache, string set, Func<ElectionState, SessionId?> sessionOf)
    {
        if (!cache.TryGetValue(set, out var counts))
        {
            var partitions = _counted.PartitionSets.GetValueOrDefault(set)?.Partitions ?? [];
            var members = partitions.Select(partition => sessionOf(_counted.Elections[partition.Election])?.Member).OfType<string>();
            cache[set] = counts = members.CountBy(member => member).ToDictionary();
        }

        return counts;
    }

    private readonly record struct ReportedPosition(Guid Process, long Value);
}
