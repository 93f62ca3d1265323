using System.Collections.Immutable;
using Failover.Elections;
using Failover.Sessions;

namespace Failover.Serialization;

/// <summary>
/// Replaces the equal values of one snapshot with a single instance. Every term of every election repeats a member's name and labels,
/// which would otherwise take most of a decoded state's memory.
/// </summary>
internal sealed class SharedValues
{
    private readonly HashSet<string> _names = new(StringComparer.Ordinal);
    private readonly HashSet<PromotionPolicy> _policies = [];
    private readonly HashSet<IReadOnlyDictionary<string, string>> _labels = new(
        EqualityComparer<IReadOnlyDictionary<string, string>>.Create(AreEqual, HashOf));

    private readonly Dictionary<ImmutableArray<Candidate>, ImmutableSortedDictionary<string, Candidate>> _candidates = new(
        EqualityComparer<ImmutableArray<Candidate>>.Create(
            (left, right) => left.SequenceEqual(right),
            candidates => candidates.Aggregate(0, HashCode.Combine)));

    public PromotionPolicy Share(PromotionPolicy policy) => Share(_policies, policy);

    public SessionId Share(SessionId session) => session with { Member = Share(_names, session.Member) };

    public TermRecord Share(TermRecord term) => term with { Leader = Share(term.Leader), Labels = Share(_labels, term.Labels) };

    public ImmutableSortedDictionary<string, Candidate> MapOf(ImmutableArray<Candidate> candidates)
    {
        if (!_candidates.TryGetValue(candidates, out var map))
        {
            map = Ordinal.Map(candidates, candidate => candidate.Member);
            _candidates.Add(candidates, map);
        }

        return map;
    }

    private static T Share<T>(HashSet<T> known, T value)
    {
        if (known.TryGetValue(value, out var shared))
        {
            return shared;
        }

        known.Add(value);
        return value;
    }

    /// <summary>The order counts, so that a decoded state encodes to the same bytes.</summary>
    private static bool AreEqual(IReadOnlyDictionary<string, string>? left, IReadOnlyDictionary<string, string>? right) =>
        left!.Keys.SequenceEqual(right!.Keys) && left.Values.SequenceEqual(right.Values);

    private static int HashOf(IReadOnlyDictionary<string, string> labels) =>
        labels.Aggregate(0, (hash, label) => HashCode.Combine(hash, label.Key, label.Value));
}
