using System.Text.Json.Serialization;
using Comparison.Experiments;

namespace Comparison.Phones;

/// <summary>One phone's vote.</summary>
/// <param name="Phone">The phone's secret.</param>
/// <param name="Choice">The answer.</param>
/// <param name="Candidate">The member that the request proposed, or null.</param>
/// <param name="At">The timestamp, in nanoseconds.</param>
/// <param name="ReactionSeconds">The time since the request was opened.</param>
internal sealed record Vote(
    [property: JsonIgnore] string Phone, [property: JsonIgnore] Choice Choice, string? Candidate, long At, double ReactionSeconds)
{
    public bool Approves => Choice == Choice.Approve;

    public bool Waits => Choice == Choice.Wait;
}
