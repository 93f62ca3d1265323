using System.Globalization;
using System.Net;
using Comparison.Experiments;
using Comparison.Modes;

namespace Comparison.Serving;

/// <summary>Compares the class, which decides in the operator-approved cluster, with the automatic policy, for the report.</summary>
internal static class ClassTable
{
    private const string Style = """
        <style>
        #totals{display:grid;grid-template-columns:repeat(auto-fit,minmax(18rem,1fr));gap:1rem}
        #totals div{border:1px solid var(--line);border-top:.25rem solid var(--c);border-radius:.5rem;padding:.5rem 1rem}
        #totals p{margin:0}#totals p:first-child{color:var(--c);font-weight:700}#totals b{font-size:2rem;line-height:1.15}
        #today td{white-space:normal;vertical-align:top}#today small{display:block;font-size:.9em}
        </style>
        """;

    /// <summary>Returns the totals of both, without the disturbed experiments.</summary>
    public static string WriteTotals(IReadOnlyList<ClassResult> rows)
    {
        ExperimentResult[] results = [.. rows.Select(row => row.Result).Where(result => result is { IsDisturbed: false, IsSecret: false })];
        return results.Length == 0
            ? Style
            : $"{Style}<section id=\"totals\" aria-label=\"Today's totals\">{Totals("The class today", PromotionMode.Approval, results)}" +
                $"{Totals("Automatic promotion today", PromotionMode.Automatic, results)}</section>";
    }

    /// <summary>Returns a table with a row for each experiment.</summary>
    public static string Write(IReadOnlyList<ClassResult> rows) => rows.Count == 0
        ? ""
        : "<section id=\"today\"><h2>Today's experiments <small>time without a leader</small></h2><div class=\"scroll\"><table>" +
            "<thead><tr><th>Experiment</th><th>The class</th><th>Automatic promotion</th><th>Votes</th></tr></thead>" +
            $"<tbody>{string.Concat(rows.Where(row => !row.Result.IsSecret).Select(Row))}</tbody></table></div></section>";

    private static string Totals(string title, PromotionMode mode, ExperimentResult[] results)
    {
        ExperimentFigures[] all = [.. results.Select(result => Of(result, mode))];
        Verdict[] verdicts =
            [.. all.Select(figures => figures.Verdict).OfType<Verdict>().Where(verdict => verdict.IsRight is not null)];
        var surprises = verdicts.Length == 0
            ? ""
            : $", right in {verdicts.Count(verdict => verdict.IsRight == true)} of {Count(verdicts.Length, "surprise")}";
        return $"<div class=\"{mode.Key}\"><p>{title}</p>" +
            $"<p><b>{Seconds(all.Sum(figures => figures.WithoutLeaderSeconds))}</b> without a leader</p>" +
            $"<p>{Count(all.Sum(figures => figures.FalsePromotions), "false promotion")}{surprises}</p></div>";
    }

    private static string Row(ClassResult row)
    {
        var (result, approve, reject, wait) = row;
        var title = (result.IsSurprise ? "Surprise: " : "") + WebUtility.HtmlEncode(result.Title)
            + (result.Seconds is { } length ? string.Create(CultureInfo.InvariantCulture, $", {length} s") : "")
            + Note(!result.HasFence, "No fence", "bad")
            + Note(result.LacksLateWrite, "No late write occurred", "bad")
            + Note(result.IsDisturbed, "Disturbed, not in the totals", "bad");
        return $"<tr><td>{title}</td><td>{Cell(Of(result, PromotionMode.Approval))}</td>" +
            $"<td>{Cell(Of(result, PromotionMode.Automatic))}</td>" +
            $"<td>{(approve + reject + wait == 0 ? "" : $"{approve} approve, {reject} reject, {wait} wait")}</td></tr>";
    }

    private static string Cell(ExperimentFigures figures)
    {
        var (twice, rejected) = figures.LateWrites;
        return Seconds(figures.WithoutLeaderSeconds)
            + (figures.Predicted is { } predicted ? $" (predicted {Seconds(predicted)})" : "")
            + Note(figures.Guesses?.All > 0, $"{figures.Guesses?.Right} of {figures.Guesses?.All} predicted it", "")
            + (figures.Verdict is { } verdict
                ? Note(isShown: true, verdict.Text, verdict.IsRight switch { true => "good", false => "bad", null => "" })
                : Note(figures.FalsePromotions > 0, Count(figures.FalsePromotions, "false promotion"), "bad"))
            + Note(twice > 0, $"{Count(twice, "task")} processed twice", "bad")
            + Note(rejected > 0, $"{Count(rejected, "late write")} rejected", "good");
    }

    private static ExperimentFigures Of(ExperimentResult result, PromotionMode mode) =>
        result.Modes.Single(figures => figures.Mode == mode.Key);

    private static string Note(bool isShown, string text, string style) => isShown ? $"<small class=\"{style}\">{text}</small>" : "";

    /// <summary>Always in seconds, so that any two figures can be compared at a glance.</summary>
    private static string Seconds(double value) => value switch
    {
        >= 10 => FormattableString.Invariant($"{value:F0} s"),
        > 0 and < 0.1 => FormattableString.Invariant($"{value:0.0#} s"),
        _ => FormattableString.Invariant($"{value:0.#} s"),
    };

    private static string Count(long count, string noun) => count == 1 ? $"1 {noun}" : $"{count} {noun}s";
}
