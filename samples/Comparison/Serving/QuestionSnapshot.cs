using Comparison.Experiments;

namespace Comparison.Serving;

/// <summary>The current experiment with the phones' predictions, as the page shows them.</summary>
/// <param name="Key">The fault's key.</param>
/// <param name="Seconds">The selected duration, or null if the experiment offers no choice.</param>
/// <param name="IsOpen">Whether the experiment has yet to run.</param>
/// <param name="Guesses">For each mode key, the number of phones that chose each <see cref="Guess"/>.</param>
/// <param name="Yes">The number of phones that answered yes.</param>
/// <param name="No">The number that answered no.</param>
internal sealed record QuestionSnapshot(
    string Key, double? Seconds, bool IsOpen, IReadOnlyDictionary<string, int[]> Guesses, int Yes, int No)
{
    public static QuestionSnapshot Of(Question question, IEnumerable<string> modes)
    {
        var guesses = modes.ToDictionary(mode => mode, _ => new int[Enum.GetValues<Guess>().Length]);
        foreach (var (answer, guess) in question.Answers)
        {
            guesses[answer.Mode][(int)guess]++;
        }

        var yes = question.YesOrNo.Values.Count(isYes => isYes);
        return new QuestionSnapshot(question.Fault.Key, question.Seconds, question.IsOpen, guesses, yes, question.YesOrNo.Count - yes);
    }
}
