using Failover.Raft;

namespace Failover.Fuzzing;

/// <summary>Changes the numbers of a Raft request. The result still decodes, so it reaches the rules that most byte mutations do not.</summary>
internal static class RaftMutator
{
    private static readonly long[] Extremes = [0, -1, int.MaxValue, long.MaxValue, long.MinValue];

    public static RaftRequest Mutate(Random random, RaftRequest request) => request switch
    {
        RaftRequest.Vote vote => vote with
        {
            RaftTerm = Mutate(random, vote.RaftTerm),
            LastIndex = Mutate(random, vote.LastIndex),
            LastTerm = Mutate(random, vote.LastTerm),
        },
        RaftRequest.Append append => append with
        {
            RaftTerm = Mutate(random, append.RaftTerm),
            PrecedingIndex = Mutate(random, append.PrecedingIndex),
            PrecedingTerm = Mutate(random, append.PrecedingTerm),
            CommitIndex = Mutate(random, append.CommitIndex),
        },
        _ => request with { RaftTerm = Mutate(random, request.RaftTerm) },
    };

    private static long Mutate(Random random, long number) => random.Next(8) switch
    {
        0 => Extremes[random.Next(Extremes.Length)],
        1 or 2 => number + random.Next(-2, 3),
        _ => number,
    };
}
