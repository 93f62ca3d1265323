using System.Net;
using System.Text.Json;
using Comparison.Modes;
using Comparison.Serving;

namespace Comparison.Reporting;

/// <summary>The report's controls: the cost of a false promotion, the reaction time, the delay and the freeze duration.</summary>
/// <remarks>The sliders disable autocomplete, because a browser would restore their positions without updating the figures.</remarks>
internal static class YearControls
{
    private static readonly string Code = PageFiles.Read("report/year.js");

    /// <summary>Returns the first screen: two sliders, and a bar for each policy. All are described before any of them wins.</summary>
    public static string Ask(Report report) => $"""
        <section id="ask"><h2>What does one false promotion cost you?</h2>
        <p>Replacing a leader that was about to return means cold caches, repeated work and an investigation. Choose the downtime that
        would be just as bad.</p>
        <p class="slider"><label for="price">Cost of one false promotion</label>
        <input type="range" autocomplete="off" id="price" min="0" max="100" step="1">
        <output aria-live="off" class="price-words">0 s</output></p>
        <p class="slider"><label for="reaction">Operator reaction time, day and night</label>
        <input type="range" autocomplete="off" id="reaction" min="0" max="100" step="1">{Reaction()}</p>
        <p class="caption"><b>Minutes lost per year</b><span><span class="key downtime"></span>Without a leader</span>
        <span><span class="key mistakes"></span>Cost of false promotions</span></p>
        {Policy(PromotionMode.Automatic.Key, PromotionMode.Automatic.Title, PromotionMode.Automatic.Says)}
        {Policy(PromotionMode.Approval.Key, PromotionMode.Approval.Title, $"An operator approves after {Reaction()}.")}
        <p class="caption"><b>Two further policies</b></p>
        {Policy("delay", Report.DelayTitle, $"Waits {Delay(report)} for the leader to return, then promotes by itself.")}
        {Policy(PromotionMode.Limits.Key, PromotionMode.Limits.Title, PromotionMode.Limits.Says)}
        <p id="pays" role="status">Move the slider to your estimate.</p></section>
        """;

    /// <summary>Returns the sliders for the other assumptions.</summary>
    public static string Write(Report report) => $"""
        <div class="price">
        <label for="delay">Delay before promoting</label>
        <input type="range" autocomplete="off" id="delay" min="0" max="100" step="1">
        {Delay(report)}
        {FreezeSlider(report)}
        </div>
        """;

    /// <summary>
    /// Returns the script with its data. The data holds only numbers and built-in labels, so it cannot close the script element.
    /// </summary>
    public static string Script(Report report)
    {
        var reactions = Report.SampleReactions(steps: 120);
        var figures = new
        {
            delay = report.Script.Year.DelaySeconds,
            reaction = Report.ReactionSeconds,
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

    private static string Policy(string key, string title, string descriptionHtml) => $"""
        <div class="policy {key}"><p><b>{WebUtility.HtmlEncode(title)}</b><span>{descriptionHtml}</span></p>
        <p class="bar"><i class="downtime"></i><i class="mistakes"></i></p><p class="minutes"></p></div>
        """;

    private static string Reaction() =>
        $"<output aria-live=\"off\" class=\"reaction-words\">{Words.Time(Report.ReactionSeconds)}</output>";

    private static string Delay(Report report) =>
        $"<output aria-live=\"off\" class=\"delay-words\">{Words.Time(report.Script.Year.DelaySeconds)}</output>";

    private static string FreezeSlider(Report report) => report.FreezeChoices is [var first, _, ..] choices
        ? $"""
            <label for="freeze">Freeze duration</label>
            <input type="range" autocomplete="off" id="freeze" min="0" max="{choices.Count - 1}" step="1" value="0">
            <output aria-live="off" id="freeze-words">{first.Length}</output>
            """
        : "";

    private static double Round(double value) =>
        value == 0 ? 0 : Math.Round(value, Math.Clamp(3 - (int)Math.Floor(Math.Log10(Math.Abs(value))), 0, 10));
}
