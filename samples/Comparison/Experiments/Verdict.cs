using Comparison.Faults;

namespace Comparison.Experiments;

/// <summary>Whether a cluster made the right decision in a surprise.</summary>
internal sealed record Verdict(bool IsRight, string Text)
{
    public static Verdict Of(FaultKind fault, bool wasReplaced) => (fault == FaultKind.KillLeader, wasReplaced) switch
    {
        (true, true) => new(IsRight: true, "Right: it had crashed"),
        (true, false) => new(IsRight: false, "Wrong: it had crashed"),
        (false, true) => new(IsRight: false, "Wrong: it was alive"),
        (false, false) => new(IsRight: true, "Right: it came back"),
    };
}
