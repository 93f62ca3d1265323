namespace Failover.Fencing;

/// <summary>
/// The exception that is thrown when a fenced resource rejects a write because it has seen a higher term. Nothing was changed. Either
/// another member is the leader, or the resource has seen the terms of another cluster, for example because a database was copied.
/// </summary>
public sealed class StaleTermException : Exception
{
    /// <summary>Creates the exception.</summary>
    /// <param name="term">The term of the write.</param>
    /// <param name="highestTerm">The highest term that the resource has seen.</param>
    public StaleTermException(long term, long highestTerm)
        : this(term, highestTerm, writer: null)
    {
    }

    /// <summary>Creates the exception with advice that depends on the writer's leadership, if that is known.</summary>
    internal StaleTermException(long term, long highestTerm, Leadership? writer)
        : base($"The write in term {term} was rejected: the resource has seen term {highestTerm}. {Explain(writer)}")
    {
        Term = term;
        HighestTerm = highestTerm;
    }

    /// <summary>The term of the write.</summary>
    public long Term { get; }

    /// <summary>The highest term that the resource has seen.</summary>
    public long HighestTerm { get; }

    private static string Explain(Leadership? writer)
    {
        const string Reset = "the resource has seen the terms of another cluster, for example because a database was copied: see " +
            "docs/guides/fencing.md#reset-a-fence.";
        return writer switch
        {
            null => $"If another member leads, stop the work. If none does, {Reset}",
            { IsHeld: false } => "Stop the work: another member leads.",
            _ => $"This member still holds its leadership. If that remains the case, {Reset}",
        };
    }
}
