namespace Failover.Cli.Http;

/// <summary>Which <see cref="StatusSummary"/> a member adds to the status.</summary>
internal enum SummaryScope
{
    /// <summary>No summary.</summary>
    None,

    /// <summary>The totals and the worst elections.</summary>
    Worst,

    /// <summary>The totals and every selected election.</summary>
    All,
}
