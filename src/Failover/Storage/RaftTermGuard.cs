namespace Failover.Storage;

/// <summary>
/// Rejects Raft terms that are far beyond this member's. Raft adopts every later term, so a term near the maximum value would prevent all
/// further elections (docs/design/raft.md).
/// </summary>
/// <remarks>Thread-safe.</remarks>
/// <param name="raftTerm">Returns this member's Raft term.</param>
/// <param name="rejected">Called with the sender's name and Raft term before its message is rejected.</param>
internal sealed class RaftTermGuard(Func<long> raftTerm, Action<string, long> rejected)
{
    /// <summary>
    /// Allows for a new or long-absent member: three years at one election per second. Reaching the maximum value would take 90 billion
    /// such steps, each persisted to disk.
    /// </summary>
    public const long MaxLead = 100_000_000;

    public static bool IsTooFarAhead(long theirs, long own) => theirs > MaxLead && theirs - MaxLead > own;

    /// <summary>Checks the Raft term of another member's message.</summary>
    /// <exception cref="InvalidDataException">The term is too far ahead.</exception>
    public void Check(string member, long theirs)
    {
        var own = raftTerm();
        if (IsTooFarAhead(theirs, own))
        {
            rejected(member, theirs);
            EnsurePlausible(theirs, own);
        }
    }

    /// <summary>Checks the Raft term of an entry.</summary>
    /// <exception cref="InvalidDataException">The term is too far ahead.</exception>
    public static void EnsurePlausible(long theirs, long own)
    {
        if (IsTooFarAhead(theirs, own))
        {
            throw new InvalidDataException($"Raft term {theirs} was rejected because it is implausibly far beyond this member's Raft " +
                $"term {own}.");
        }
    }
}
