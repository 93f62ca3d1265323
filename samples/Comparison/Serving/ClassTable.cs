using System.Globalization;
using System.Net;
using System.Text;
using Comparison.Experiments;
using Comparison.Modes;
using Comparison.Reporting;

namespace Comparison.Serving;

/// <summary>Compares today's results of the class and the automatic policy, for the top of the report.</summary>
internal static class ClassTable
{
    /// <param name="rows">
    /// Today's experiments. The class decides in the operator-approved cluster, and the automatic cluster is "the machine".
    /// </param>
    /// <param name="below">A note on the origin of the rest of the report.</param>
    public static string Write(IReadOnlyList<ClassResult> rows, string below)
    {
        if (rows.Count == 0)
        {
            return $"<p><small>{below}</small></p>";
        }

        var (you, machine) = (Of(rows, PromotionMode.Approval), Of(rows, PromotionMode.Automatic));
        var text = new StringBuilder("<section id=\"today\"><h1>The class against the machine</h1><p class=\"verdict\">")
            .Append(CultureInfo.InvariantCulture, $"You: {Sum(you)}. The machine: {Sum(machine)}.</p>")
            .Append("<div class=\"scroll\"><table><thead><tr><th>today</th><th>you: without a leader</th><th>the machine</th>")
            .Append("<th>your verdicts</th></tr></thead><tbody>");
        foreach (var ((result, approve, reject), index) in rows.Select((row, index) => (row, index)))
        {
            var seconds = result.Seconds is { } length ? string.Create(CultureInfo.InvariantCulture, $" {length} s") : "";
            text.Append(CultureInfo.InvariantCulture, $"<tr><td>{WebUtility.HtmlEncode(result.Title)}{seconds}</td>")
                .Append(CultureInfo.InvariantCulture, $"<td>{Cell(you[index])}</td><td>{Cell(machine[index])}</td>")
                .Append(approve + reject == 0 ? "<td></td></tr>" : $"<td>{approve} approve, {reject} reject</td></tr>");
        }

        return text.Append("</tbody></table></div><p><small>").Append(below).Append("</small></p></section>").ToString();
    }

    private static ExperimentFigures[] Of(IReadOnlyList<ClassResult> rows, PromotionMode mode) =>
        [.. rows.Select(row => row.Result.Modes.Single(figures => figures.Mode == mode.Key))];

    private static string Sum(ExperimentFigures[] all) =>
        $"{Words.Time(all.Sum(figures => figures.WithoutLeaderSeconds))} without a leader, {Mistakes(all.Sum(figures => figures.FalsePromotions))}";

    private static string Cell(ExperimentFigures figures) =>
        Words.Time(figures.WithoutLeaderSeconds) + (figures.FalsePromotions > 0 ? $", {Mistakes(figures.FalsePromotions)}" : "");

    private static string Mistakes(int count) => count == 1 ? "1 false promotion" : $"{count} false promotions";
}
