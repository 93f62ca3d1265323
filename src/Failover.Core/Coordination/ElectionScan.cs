using System.Runtime.InteropServices;
using Failover.Coordination.Members;
using Failover.Elections;
using Failover.Sessions;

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

    // These values differ from every IneligibilityReason.
    private const long Available = -1;
    private const long NoSession = -2;

    /// <summary>
    /// The election states, compared by reference, that needed no work. They are valid only for <see cref="_members"/> and
    /// <see cref="_inputs"/>, and only before <see cref="_until"/>.
    /// </summary>
    private readonly HashSet<object> _idle = new(ReferenceEqualityComparer.Instance);

    /// <summary>The members of the state in the last round, compared by reference.</summary>
    private object? _members;

    /// <summary>The inputs of the last round that are not in the state: the version, the channels and the candidates.</summary>
    private List<long> _inputs = [];

    /// <summary>Receives the inputs of the next round. The two lists are swapped, because every message may start a round.</summary>
    private List<long> _newInputs = [];

    /// <summary>How often <see cref="Invalidate()"/> was called.</summary>
    private long _version;

    /// <summary>When a cached result expires even if no input changes, or null for never.</summary>
    private TimeSpan? _until;

    /// <summary>The wake time that other components requested, saved for the duration of a round.</summary>
    private TimeSpan? _otherWake;

    /// <summary>The election at which the last round was interrupted, or null if the round completed.</summary>
    private string? _next;

    /// <summary>Invalidates the cache after a change that is visible neither in the log nor in the members' connections.</summary>
    public void Invalidate() => _version++;

    /// <summary>Invalidates the cached result of one election.</summary>
    public void Invalidate(string name)
    {
        if (context.State.Elections.TryGetValue(name, out var election))
        {
            _idle.Remove(election);
        }
    }

    /// <summary>Begins a round, and discards the cached results if their inputs have changed.</summary>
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

        (_inputs, _newInputs) = (_newInputs, _inputs);
        _members = state.Members;
        _otherWake = context.WakeAt;
        context.ResetWake();
    }

    /// <summary>
    /// Resumes where the last round was interrupted, so that busy elections early in the order cannot starve later ones. The elections must
    /// be ordered by name.
    /// </summary>
    public IEnumerable<ElectionState> InRoundRobinOrder(IReadOnlyCollection<ElectionState> elections)
    {
        var first = _next;
        _next = null;
        return first is null ? elections : elections.SkipWhile(IsEarlier).Concat(elections.TakeWhile(IsEarlier));

        bool IsEarlier(ElectionState election) => string.CompareOrdinal(election.Name, first) < 0;
    }

    /// <summary>Interrupts a full round. The next round starts immediately with this election.</summary>
    public void Interrupt(ElectionState election)
    {
        _next = election.Name;
        _otherWake = context.Now;
    }

    /// <summary>Whether a visit may have a different result than the previous one.</summary>
    public bool IsDue(ElectionState election) => !_idle.Contains(election);

    /// <summary>Records that a visit planned nothing.</summary>
    public void MarkIdle(ElectionState election) => _idle.Add(election);

    /// <summary>Ends a round, and schedules a wake-up for when the result of a visit may change.</summary>
    public void End(bool hasVisited)
    {
        if (hasVisited)
        {
            // The visits' results expire at the earliest deadline that any of them, or an earlier round, has waited for.
            WakeIfAhead(timers.NextDue);
            WakeIfAhead(candidates.ReconnectDeadline);
            Wake(_until);
            _until = context.WakeAt;
        }

        context.ResetWake();
        Wake(_otherWake);
        Wake(_until);
    }

    private void WakeIfAhead(TimeSpan? at)
    {
        if (at > context.Now)
        {
            Wake(at);
        }
    }

    private void Wake(TimeSpan? at)
    {
        if (at is { } time)
        {
            context.Wake(time);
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
            _newInputs.Add(AvailabilityOf(member));
        }
    }

    private long AvailabilityOf(MemberState member)
    {
        if (member.Session is not { } session)
        {
            return NoSession;
        }

        return candidates.WhyUnavailable(session.Id) is { } reason ? (long)reason : Available;
    }
}
