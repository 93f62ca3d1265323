namespace Comparison.Faults;

/// <summary>The description of a fault.</summary>
/// <param name="Kind">The kind of fault.</param>
/// <param name="Key">Its name in files and requests.</param>
/// <param name="Title">The button's label.</param>
/// <param name="Seconds">The default duration.</param>
/// <param name="Watch">What to watch for.</param>
/// <param name="Asks">The question for the class beforehand. Empty if the fault is not part of the lesson.</param>
/// <param name="Showed">The conclusion shown afterwards. Empty if the fault is not part of the lesson.</param>
/// <param name="HasChoice">Whether the duration matters, so that the page offers a choice.</param>
internal sealed record FaultInfo(
    FaultKind Kind,
    string Key,
    string Title,
    double Seconds,
    string Watch,
    string Asks = "",
    string Showed = "",
    bool HasChoice = false)
{
    /// <summary>Whether it is one of the experiments of the lesson.</summary>
    public bool IsInLesson => Asks.Length > 0;
}
