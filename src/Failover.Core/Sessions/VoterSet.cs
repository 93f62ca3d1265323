using System.Collections.Immutable;

namespace Failover.Sessions;

/// <summary>The voter set, and the only place where majorities are computed.</summary>
/// <param name="Self">The name of this member, which is a voter.</param>
/// <param name="Members">The names of all voters.</param>
internal sealed record VoterSet(string Self, ImmutableArray<string> Members)
{
    public IEnumerable<string> Others => Members.Where(member => member != Self);

    /// <summary>The size of a majority.</summary>
    public int Quorum => QuorumOf(Members.Length);

    /// <summary>The size of a majority of the given number of voters.</summary>
    public static int QuorumOf(int members) => (members / 2) + 1;

    /// <summary>The highest value that a majority has reached. This member counts as having reached every value.</summary>
    /// <param name="reached">Returns the value that another voter has reached.</param>
    public long ReachedByQuorum(Func<string, long> reached) =>
        Others.Select(reached).Prepend(long.MaxValue).OrderDescending().ElementAt(Quorum - 1);
}
