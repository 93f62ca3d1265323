using System.Runtime.InteropServices;
using Failover.Coordination.Members;
using Failover.Elections;

namespace Failover.Coordination;

/// <summary>
/// Remembers the elections whose last visit planned nothing. The result stays the same until the election or the candidates change, or
/// a deadline passes. Without this cache, every member message would cause thousands of vacancies to be examined.
/// </summary>
internal sealed class ElectionScan(TermContext context, Timers timers, CandidateTracker candidates)
{
    /// <summary>The maximum number of elections visited per round. Renewals are processed between rounds.</summary>
    public const int MaxPerRound = 1_000;

    /// <summary>The maximum number of stale election states to cache in addition to the current ones.</summary>
    private const int MaxOutdated = 10_000;

    /// <summary>The election states, compared by reference, that needed no work.</summary>
    private readonly HashSet<object> _idle = new(ReferenceEqualityComparer.Instance);

    /// <summary>The other inputs on which those visits depended.</summary>
    private List<long> _inputs = [];
    private List<long> _newInputs = [];
    private object? _members;
    private long _version;

    /// <summary>When a cached result expires even if no input changes, or null for never.</summary>
    private TimeSpan? _until;

    /// <summary>The wake time that other components requested, saved for the duration of a round.</summary>
    private TimeSpan? _otherWake;

    /// <summary>The election at which the last round was interrupted, or null if the round completed.</summary>
    private string? _next;

    /// <summary>Invalidates the cache after a change that is visible neither in the log nor in the members' connections.</summary>
    public void Invalidate() => _version++;

    public void Begin(ClusterState state)
    {
        CollectInputs(state);
        var isSame = ReferenceEquals(_members, state.Members)
            && CollectionsMarshal.AsSpan(_inputs).SequenceEqual(CollectionsMarshal.AsSpan(_newInputs));
        if (!isSame || context.Now >= _until || _idle.Count > state.Elections.Count + MaxOutdated)
        {
            _idle.Clear();
            _until = null;
        }

        (_inputs, _newInputs, _members) = (_newInputs, _inputs, state.Members);
        _otherWake = context.WakeAt;
        context.ResetWake();
    }

    /// <summary>
    /// Resumes where the last round was interrupted, so that busy elections early in the order cannot starve later ones. The elections must
    /// be ordered by name.
    /// </summary>
    public IEnumerable<ElectionState> InRoundRobinOrder(IReadOnlyCollection<ElectionState> elections)
    {
        (var first, _next) = (_next, null);
        return first is null ? elections : elections.SkipWhile(IsEarlier).Concat(elections.TakeWhile(IsEarlier));

        bool IsEarlier(ElectionState election) => string.CompareOrdinal(election.Name, first) < 0;
    }

    /// <summary>Interrupts a full round. The next round starts immediately with this election.</summary>
    public void Interrupt(ElectionState election) => (_next, _otherWake) = (election.Name, context.Now);

    /// <summary>Whether a visit may have a different result than the previous one.</summary>
    public bool IsDue(ElectionState election) => !_idle.Contains(election);

    /// <summary>Records that a visit planned nothing.</summary>
    public void MarkIdle(ElectionState election) => _idle.Add(election);

    /// <summary>Ends a round, and schedules a wake-up for when the result of a visit may change.</summary>
    public void End(bool hasVisited)
    {
        if (hasVisited)
        {
            foreach (var at in new[] { timers.NextDue, candidates.ReconnectDeadline }.OfType<TimeSpan>().Where(at => at > context.Now))
            {
                context.Wake(at);
            }

            _until = context.WakeAt < _until || _until is null ? context.WakeAt : _until;
        }

        context.ResetWake();
        foreach (var at in new[] { _otherWake, _until }.OfType<TimeSpan>())
        {
            context.Wake(at);
        }
    }

    private void CollectInputs(ClusterState state)
    {
        _newInputs.Clear();
        _newInputs.Add(_version);
        foreach (var link in context.Links.All)
        {
            _newInputs.Add(link.IsAccepted ? link.Channel : -link.Channel);
        }

        foreach (var member in state.Members.Values)
        {
            _newInputs.Add(candidates.LeadershipsOf(member.Name));
            _newInputs.Add(member.Session is { } session ? (long?)candidates.WhyUnavailable(session.Id) ?? -1 : -2);
        }
    }
}
