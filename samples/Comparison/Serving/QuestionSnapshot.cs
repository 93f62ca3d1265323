using Comparison.Experiments;

namespace Comparison.Serving;

/// <summary>The phones' predictions so far, as the page shows them.</summary>
/// <param name="Key">The fault's key.</param>
/// <param name="Guesses">For each mode key, the number of phones that chose each <see cref="Guess"/>.</param>
/// <param name="Yes">The number of phones that answered yes.</param>
/// <param name="No">The number that answered no.</param>
internal sealed record QuestionSnapshot(string Key, IReadOnlyDictionary<string, int[]> Guesses, int Yes, int No)
{
    public static QuestionSnapshot Of(Question question, IEnumerable<string> modes) => new(
        question.Fault.Key,
        modes.ToDictionary(
            mode => mode, mode => Array.ConvertAll(Enum.GetValues<Guess>(), guess => question.For(mode).Count(own => own == guess))),
        question.YesOrNo.Values.Count(isYes => isYes),
        question.YesOrNo.Values.Count(isYes => !isYes));
}
