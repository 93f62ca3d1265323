namespace TaskDispatch.Store;

/// <summary>The database rejected a write and made no change, because a leader with a higher term has already written.</summary>
public sealed class StaleTermException : Exception
{
    public StaleTermException(Fence fence, long highestTerm, string operation)
        : base($"Rejected '{operation}' from member '{fence.Member}' in term {fence.Term} of election '{fence.Election}': " +
            $"the database has seen term {highestTerm}. Another member is the leader, or the database was copied from another cluster.")
    {
        Fence = fence;
        HighestTerm = highestTerm;
        Operation = operation;
    }

    /// <summary>The writer, with its stale term.</summary>
    public Fence Fence { get; }

    /// <summary>The highest term that the database has seen.</summary>
    public long HighestTerm { get; }

    /// <summary>The operation that was rejected.</summary>
    public string Operation { get; }
}
