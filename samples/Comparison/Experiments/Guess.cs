namespace Comparison.Experiments;

/// <summary>A student's prediction of the time without a leader. The pages use the numeric values.</summary>
internal enum Guess
{
    None,
    UnderOneSecond,
    UpToFiveSeconds,
    OverFiveSeconds,
}
