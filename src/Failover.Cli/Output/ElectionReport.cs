using System.Text.Json.Serialization;

namespace Failover.Cli.Output;

/// <summary>The result for one of several elections that a command applied to.</summary>
/// <param name="Election">The election, or null for a promotion request that is not open.</param>
/// <param name="Request">The promotion request that was decided, or null for other commands.</param>
/// <param name="Revision">The revision of that request.</param>
/// <param name="Outcome">The outcome, or null if the server returned none, as for a 403.</param>
/// <param name="Message">What was done, or why it failed.</param>
internal sealed record ElectionReport(string? Election, long? Request, int? Revision, OperatorOutcome? Outcome, string Message)
{
    /// <summary>The election as it was shown before the command, or null if it was not sent for that election.</summary>
    [JsonIgnore]
    public ElectionStatus? Before { get; init; }

    /// <summary>The election's term after the command, or 0.</summary>
    [JsonIgnore]
    public long Term { get; init; }
}
