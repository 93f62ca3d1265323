namespace TaskDispatch.Records;

/// <summary>One line of a member's record. Properties that do not apply to its <see cref="Kind"/> are null.</summary>
public sealed record RecordLine
{
    /// <summary>The <see cref="BootClock"/> timestamp. For an act, this is its start.</summary>
    public required long AtNanoseconds { get; init; }

    public required RecordKind Kind { get; init; }

    /// <summary>The member that wrote the line.</summary>
    public required string Member { get; init; }

    /// <summary>The unique name of the process. Unlike a process ID, it is never reused.</summary>
    public required string Process { get; init; }

    public string? Election { get; init; }

    public long? Term { get; init; }

    /// <summary>Whether the leadership was held just after <see cref="AtNanoseconds"/>.</summary>
    public bool? Held { get; init; }

    /// <summary>The end timestamp of an act or a lease.</summary>
    public long? EndNanoseconds { get; init; }

    /// <summary>Whether the leadership was held just after <see cref="EndNanoseconds"/>.</summary>
    public bool? HeldAtEnd { get; init; }

    /// <summary>The operation that was accepted or rejected.</summary>
    public string? Operation { get; init; }

    /// <summary>The observed leader, or null for a vacancy.</summary>
    public string? Leader { get; init; }

    /// <summary>The database's highest term when it rejected the write.</summary>
    public long? HighestTerm { get; init; }

    /// <summary>The client key of the task that was enqueued.</summary>
    public string? ClientKey { get; init; }

    /// <summary>The step of a Raft election.</summary>
    public RaftEvent? Raft { get; init; }
}
