namespace TaskDispatch.Records;

/// <summary>The findings of <see cref="RecordChecker"/>.</summary>
public sealed record RecordReport
{
    public required string Election { get; init; }

    /// <summary>The intervals in which leaders acted, ordered by term.</summary>
    public required IReadOnlyList<ActingInterval> Intervals { get; init; }

    /// <summary>The gaps between consecutive terms in which no leader acted.</summary>
    public required IReadOnlyList<LeaderGap> Gaps { get; init; }

    /// <summary>The overlaps between leaders. They are also listed in <see cref="Violations"/>.</summary>
    public required IReadOnlyList<LeaderOverlap> Overlaps { get; init; }

    /// <summary>The number of comparisons made. Zero means that the check proved nothing.</summary>
    public required long Comparisons { get; init; }

    /// <summary>Descriptions of the violated invariants, or empty if there are none.</summary>
    public required IReadOnlyList<string> Violations { get; init; }

    /// <summary>The number of accepted writes in the records, which are a sample of all writes.</summary>
    public required int Acts { get; init; }

    /// <summary>The number of writes that the database rejected.</summary>
    public required int RefusedWrites { get; init; }
}
