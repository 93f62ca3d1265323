namespace Failover.Consensus;

/// <summary>
/// Refuses Raft terms that are far beyond this member's. Raft takes over every later term, so one near the end of the numbers would be the
/// last: after it nobody could be elected (docs/design/raft.md).
/// </summary>
/// <remarks>Thread-safe.</remarks>
/// <param name="raftTerm">This member's Raft term.</param>
/// <param name="refused">Called with the member's name and its Raft term, before the message is refused.</param>
internal sealed class RaftTermGuard(Func<long> raftTerm, Action<string, long> refused)
{
    /// <summary>
    /// Three years of an election every second, for a member that was away or is new. It would take 90 billion messages of as many terms
    /// each, all of them stored on disk, to come near the end.
    /// </summary>
    public const long MaxLead = 100_000_000;

    public static bool IsTooFarAhead(long theirs, long own) => theirs > MaxLead && theirs - MaxLead > own;

    /// <summary>Looks at the Raft term in a message of another member.</summary>
    /// <exception cref="InvalidDataException">It is too far ahead.</exception>
    public void Check(string member, long theirs)
    {
        var own = raftTerm();
        if (IsTooFarAhead(theirs, own))
        {
            refused(member, theirs);
            EnsurePlausible(theirs, own);
        }
    }

    /// <summary>Refuses an entry of a Raft term that is too far ahead.</summary>
    /// <exception cref="InvalidDataException">It is.</exception>
    public static void EnsurePlausible(long theirs, long own)
    {
        if (IsTooFarAhead(theirs, own))
        {
            throw new InvalidDataException($"Raft term {theirs} is implausibly far beyond this member's, {own}, and was refused.");
        }
    }
}
