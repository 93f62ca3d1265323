using System.Text.Json.Serialization;

namespace Comparison.Experiments;

/// <summary>A row of the results.</summary>
/// <param name="Number">The experiment's number.</param>
/// <param name="Key">The fault's key.</param>
/// <param name="Title">The fault's title.</param>
/// <param name="IsSurprise">Whether the class had to identify the fault.</param>
/// <param name="Seconds">The fault's duration, or null if it is not selectable.</param>
/// <param name="HasFence">Whether the fence was on for the whole duration of the fault.</param>
/// <param name="Modes">The results, in the order of the clusters.</param>
internal sealed record ExperimentResult(
    int Number, string Key, string Title, bool IsSurprise, double? Seconds, bool HasFence, IReadOnlyList<ExperimentFigures> Modes)
{
    /// <summary>Whether the fault is a surprise that has not been revealed, so that there are no measurements.</summary>
    public bool IsSecret { get; init; }

    /// <summary>Whether this run was meant to show the fence, but no replaced leader sent a late write.</summary>
    public bool LacksLateWrite { get; init; }

    /// <summary>Whether something other than the fault, usually load on the machine, affected the result.</summary>
    public bool IsDisturbed => Modes.Any(mode => mode.IsDisturbed);

    /// <summary>What the experiment showed, or null while that is open.</summary>
    public Conclusion? Conclusion { get; init; }

    /// <summary>The phones' predictions, or null. They contain the phones' secrets, so no page receives them.</summary>
    [JsonIgnore]
    public Question? Question { get; init; }

    /// <summary>The answer by which yes-or-no predictions are scored, or null if they are not.</summary>
    public bool? Answer => IsDisturbed ? null : Conclusion?.Answer;

    /// <summary>The score of the class's yes-or-no predictions, or null if there is none.</summary>
    public Guesses? Guesses => Answer is { } answer && Question?.YesOrNo is { Count: > 0 } answers
        ? new Guesses(answers.Values.Count(isYes => isYes == answer), answers.Count)
        : null;

    /// <summary>Returns, for each of a phone's predictions that can be scored, whether it was right.</summary>
    public IEnumerable<bool> Score(string phone)
    {
        if (Question is null)
        {
            yield break;
        }

        if (Answer is { } answer && Question.YesOrNo.TryGetValue(phone, out var isYes))
        {
            yield return isYes == answer;
        }

        foreach (var mode in Modes.Where(mode => mode.Guesses is not null))
        {
            if (Question.Answers.TryGetValue((phone, mode.Mode), out var guess))
            {
                yield return guess == Guesses.RightFor(mode.WithoutLeaderSeconds);
            }
        }
    }
}
