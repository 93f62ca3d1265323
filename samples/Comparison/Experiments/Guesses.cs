namespace Comparison.Experiments;

/// <summary>How many of the phones' predictions for one cluster were right.</summary>
internal sealed record Guesses(int Right, int All)
{
    /// <summary>Returns the prediction that is right for a measured time without a leader.</summary>
    public static Guess RightFor(double seconds) => seconds switch
    {
        0 => Guess.None,
        < 1 => Guess.UnderOneSecond,
        <= 5 => Guess.UpToFiveSeconds,
        _ => Guess.OverFiveSeconds,
    };

    public static Guesses Of(IReadOnlyCollection<Guess> guesses, double seconds) =>
        new(guesses.Count(guess => guess == RightFor(seconds)), guesses.Count);
}
