using System.Text.Json.Serialization;
using Comparison.Experiments;

namespace Comparison.Phones;

/// <summary>One phone's vote.</summary>
/// <param name="Choice">The answer.</param>
/// <param name="At">The timestamp, in nanoseconds.</param>
/// <param name="ReactionSeconds">The time since the request was opened.</param>
internal sealed record Vote([property: JsonIgnore] Choice Choice, long At, double ReactionSeconds)
{
    public bool Approves => Choice == Choice.Approve;

    public bool Waits => Choice == Choice.Wait;
}
