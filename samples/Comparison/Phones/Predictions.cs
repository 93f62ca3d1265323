using Comparison.Experiments;
using Comparison.Faults;
using Comparison.Serving;
using TaskDispatch.Records;

namespace Comparison.Phones;

/// <summary>Offers the projector's question to the phones, and shows each its own predictions and total.</summary>
internal static class Predictions
{
    /// <summary>Records a prediction, and returns the HTTP status code.</summary>
    public static int Submit(Stage stage, Classroom classroom, GuessRequest call)
    {
        if (call.Phone is not { } phone || !classroom.HasJoined(phone))
        {
            return StatusCodes.Status403Forbidden;
        }

        bool? isRecorded = call switch
        {
            { IsYes: { } isYes } => stage.TryAnswer(call.Key, phone, isYes),
            { Mode: { } mode, Guess: { } guess } when Enum.IsDefined(guess) && stage.Columns.Any(column => column.Mode.Key == mode) =>
                stage.TryPredict(call.Key, phone, mode, guess),
            _ => null,
        };
        return isRecorded switch
        {
            true => StatusCodes.Status204NoContent,
            false => StatusCodes.Status409Conflict,
            null => StatusCodes.Status400BadRequest,
        };
    }

    /// <summary>Counts a phone's right predictions in the whole lesson.</summary>
    public static Guesses TotalOf(Stage stage, string phone)
    {
        bool[] scores = [.. stage.Today().SelectMany(row => row.Result.Score(phone))];
        return new Guesses(scores.Count(isRight => isRight), scores.Length);
    }

    /// <summary>Describes the open question, or else the phone's predictions for the latest experiment.</summary>
    public static object? Describe(Stage stage, string phone)
    {
        var open = stage.Question;
        var latest = open is null && stage.Experiments.All is [.., var last] ? last : null;
        if ((open ?? latest?.Question) is not { } question)
        {
            return null;
        }

        var result = latest is null ? null : stage.Experiments.Results(BootClock.NowNanoseconds).ElementAtOrDefault(latest.Number - 1);
        return new
        {
            IsOpen = open is not null,
            question.Fault.Key,
            question.Fault.Title,
            question.Fault.Setup,
            question.Fault.Asks,
            question.Fault.IsYesOrNo,
            Duration = question.Fault.HasChoice && question.Fault != Surprise.Info ? question.Seconds : null,
            IsYes = question.YesOrNo.TryGetValue(phone, out var isYes) ? isYes : (bool?)null,
            result?.Answer,
            Clusters = stage.Columns.Select((column, index) =>
            {
                Guess? guess = question.Answers.TryGetValue((phone, column.Mode.Key), out var own) ? own : null;
                double? seconds = result?.Modes[index] is { Guesses: not null } figures ? figures.WithoutLeaderSeconds : null;
                return new
                {
                    Mode = column.Mode.Key,
                    column.Mode.Title,
                    Guess = guess,
                    WithoutLeaderSeconds = seconds,
                    IsRight = seconds is not null && guess == Guesses.RightFor(seconds.Value),
                };
            }),
        };
    }
}
