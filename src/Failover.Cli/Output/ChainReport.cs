namespace Failover.Cli.Output;

/// <summary>The JSON output of <c>audit verify</c>.</summary>
internal sealed record ChainReport
{
    /// <summary>Whether the hash chain is intact.</summary>
    public required bool Intact { get; init; }

    public required long Records { get; init; }

    /// <summary>How many of the records are identical to an earlier one.</summary>
    public long Repeated { get; init; }

    /// <summary>The number of the first record, or 0 if there is none.</summary>
    public long First { get; init; }

    public long Last { get; init; }

    /// <summary>The hash of the last record, to store elsewhere for later comparison.</summary>
    public string? Head { get; init; }

    /// <summary>The histories that follow the first one.</summary>
    public IReadOnlyList<NewHistory> NewHistories { get; init; } = [];

    /// <summary>The first record that breaks the hash chain.</summary>
    public long? Broken { get; init; }

    /// <summary>A description of the problem.</summary>
    public string? Problem { get; init; }
}
