using System.Text.Json;
using Comparison.Serving;

namespace Comparison.Reporting;

/// <summary>The report's controls: the cost of a false promotion, the reaction time, the delay and the freeze duration.</summary>
internal static class YearControls
{
    /// <summary>The number of reaction times sampled for each curve.</summary>
    private const int Points = 120;

    /// <summary>Losses within this share of each other count as equal, because the measurements vary by more.</summary>
    private const double Tie = 0.1;

    private static readonly int[] Prices = [0, 5, 60, 300, 3600];

    private static readonly string Code = PageFiles.Read("report/year.js");

    /// <summary>Returns the question that the script shows in place of the verdict, until the reader has chosen a cost.</summary>
    public static string Ask() => $"""
        <section id="ask" hidden><h2>What does one false promotion cost you?</h2>
        <p>Replacing a leader that was about to return means cold caches, repeated work and an investigation. Which policy is better
        depends on that cost, and this program cannot measure it. Choose the downtime that would be just as bad:</p>
        <p>{string.Concat(Prices.Select(price => $"<button type=\"button\" value=\"{price}\">{Words.Time(price)}</button>"))}</p></section>
        """;

    /// <summary>Returns the sliders.</summary>
    public static string Write(Report report) => $"""
        <div class="price">
        <label for="price">Cost of a false promotion</label>
        <input type="range" id="price" min="0" max="100" step="1">
        <output id="price-words">{Words.Time(report.Script.Year.MinutesPerFalsePromotion * 60)}</output>
        <label for="reaction">Operator reaction time</label>
        <input type="range" id="reaction" min="0" max="100" step="1">
        <output id="reaction-words">{Words.Time(report.Script.Operator.MedianSeconds)}</output>
        <label for="delay">Delay before promoting</label>
        <input type="range" id="delay" min="0" max="100" step="1">
        <output id="delay-words">{Words.Time(report.Script.Year.DelaySeconds)}</output>
        {FreezeSlider(report)}
        </div>
        """;

    /// <summary>
    /// Returns the script with its data. The data holds only numbers and built-in labels, so it cannot close the script element.
    /// </summary>
    public static string Script(Report report)
    {
        var reactions = Enumerable.Range(0, Points + 1)
            .Select(i => Report.FromSeconds * Math.Pow(Report.ToSeconds / Report.FromSeconds, i / (double)Points))
            .ToArray();
        var figures = new
        {
            tie = Tie,
            delay = report.Script.Year.DelaySeconds,
            reaction = report.Script.Operator.MedianSeconds,
            reactions = reactions.Select(Round),
            freezes = report.FreezeChoices.Select(choice => new
            {
                words = choice.Length,
                modes = report.Modes.Select(mode => new
                {
                    mode.Key,
                    minutes = reactions.Select(reaction => Round(choice.Year.Of(mode.Key, reaction).DowntimeMinutes)),
                    mistakes = reactions.Select(reaction => Round(choice.Year.Of(mode.Key, reaction).FalsePromotions)),
                }),
            }),
        };
        var json = JsonSerializer.Serialize(figures, JsonSerializerOptions.Web);
        return $"<script type=\"module\">\nconst figures = {json};\n{Code}</script>";
    }

    private static string FreezeSlider(Report report) => report.FreezeChoices is [var first, _, ..] choices
        ? $"""
            <label for="freeze">Freeze duration</label>
            <input type="range" id="freeze" min="0" max="{choices.Count - 1}" step="1" value="0">
            <output id="freeze-words">{first.Length}</output>
            """
        : "";

    private static double Round(double value) =>
        value == 0 ? 0 : Math.Round(value, Math.Clamp(3 - (int)Math.Floor(Math.Log10(Math.Abs(value))), 0, 10));
}
