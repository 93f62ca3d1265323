using System.Runtime.InteropServices;
using Failover.Coordination.Members;
using Failover.Elections;

namespace Failover.Coordination;

/// <summary>
/// Remembers which elections were visited in vain: a visit comes to the same end until the election, what is known of the candidates, or
/// the time has changed. Else thousands of empty seats would be looked at with each message of a member.
/// </summary>
internal sealed class ElectionVisits(TermContext context, Timers timers, CandidateFacts candidates)
{
    /// <summary>How many elections a round visits at most. Renewals are heard before the next.</summary>
    public const int MostPerRound = 1_000;

    /// <summary>So many states that are over may be remembered beside the present ones.</summary>
    private const int MostOutdated = 10_000;

    /// <summary>The elections, in the very state in which nothing was to be done.</summary>
    private readonly HashSet<object> _settled = new(ReferenceEqualityComparer.Instance);

    /// <summary>What those visits rested on beside the election itself.</summary>
    private List<long> _basis = [];
    private List<long> _newBasis = [];
    private object? _members;
    private long _news;

    /// <summary>When some of them come to another end, whatever else happens; null for never.</summary>
    private TimeSpan? _until;

    /// <summary>What else woke the coordinator, while a round is under way.</summary>
    private TimeSpan? _otherWake;

    /// <summary>The election before which the last round broke off; null if it came to its end.</summary>
    private string? _next;

    /// <summary>Something was learnt that decisions may rest on, and that is neither in the log nor about a member's connection.</summary>
    public void Learn() => _news++;

    /// <summary>Begins a round.</summary>
    public void Begin(ClusterState state)
    {
        CollectBasis(state);
        var isSame = ReferenceEquals(_members, state.Members)
            && CollectionsMarshal.AsSpan(_basis).SequenceEqual(CollectionsMarshal.AsSpan(_newBasis));
        if (!isSame || context.Now >= _until || _settled.Count > state.Elections.Count + MostOutdated)
        {
            _settled.Clear();
            _until = null;
        }

        (_basis, _newBasis, _members) = (_newBasis, _basis, state.Members);
        _otherWake = context.WakeAt;
        context.ResetWake();
    }

    /// <summary>Goes on where the last round broke off, so that the last elections have their turn however often the first are due.</summary>
    /// <param name="elections">In the order of their names.</param>
    public IEnumerable<ElectionState> InTurn(IReadOnlyCollection<ElectionState> elections)
    {
        (var first, _next) = (_next, null);
        return first is null ? elections : elections.SkipWhile(IsEarlier).Concat(elections.TakeWhile(IsEarlier));

        bool IsEarlier(ElectionState election) => string.CompareOrdinal(election.Name, first) < 0;
    }

    /// <summary>The round has no room for this election: the next follows at once, and begins with it.</summary>
    public void BreakOff(ElectionState election) => (_next, _otherWake) = (election.Name, context.Now);

    /// <summary>Whether a visit may come to another end than the last.</summary>
    public bool IsDue(ElectionState election) => !_settled.Contains(election);

    /// <summary>A visit led to nothing.</summary>
    public void Settle(ElectionState election) => _settled.Add(election);

    /// <summary>Ends a round: the coordinator wakes when the end of a visit may change.</summary>
    /// <param name="hasVisited">Whether any election was visited.</param>
    public void End(bool hasVisited)
    {
        if (hasVisited)
        {
            foreach (var at in new[] { timers.NextDue, candidates.GatheredAt }.OfType<TimeSpan>().Where(at => at > context.Now))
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

    private void CollectBasis(ClusterState state)
    {
        _newBasis.Clear();
        _newBasis.Add(_news);
        foreach (var link in context.Links.All)
        {
            _newBasis.Add(link.IsWelcome ? link.Channel : -link.Channel);
        }

        foreach (var member in state.Members.Values)
        {
            _newBasis.Add(candidates.LeadershipsOf(member.Name));
            _newBasis.Add(member.Session is { } session ? (long?)candidates.FindUnheard(session.Id) ?? -1 : -2);
        }
    }
}
