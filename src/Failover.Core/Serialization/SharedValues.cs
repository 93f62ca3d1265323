using System.Collections.Immutable;
using Failover.Elections;
using Failover.Sessions;

namespace Failover.Serialization;

/// <summary>Replaces the equal leader names, policies and candidate maps of one snapshot's elections with a single instance.</summary>
internal sealed class SharedValues
{
    private readonly HashSet<string> _names = new(StringComparer.Ordinal);
    private readonly HashSet<PromotionPolicy> _policies = [];
    private readonly Dictionary<ImmutableArray<Candidate>, ImmutableSortedDictionary<string, Candidate>> _candidates = new(
        EqualityComparer<ImmutableArray<Candidate>>.Create(
            (left, right) => left.SequenceEqual(right),
            candidates => candidates.Aggregate(0, HashCode.Combine)));

    public PromotionPolicy Share(PromotionPolicy policy) => Share(_policies, policy);

    public SessionId Share(SessionId session) => session with { Member = Share(_names, session.Member) };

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
}
