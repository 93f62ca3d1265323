using System.Net;
using Comparison.Experiments;
using Comparison.Faults;
using Comparison.Modes;

namespace Comparison.Serving;

/// <summary>Compares the class, which decides in the operator-approved cluster, with the automatic policy, for the report.</summary>
internal static class ClassTable
{
    private const string Header = """
        <style>
        #totals{display:grid;grid-template-columns:repeat(auto-fit,minmax(18rem,1fr));gap:1rem}
        #totals div{border:1px solid var(--line);border-top:.25rem solid var(--c);border-radius:.5rem;padding:.5rem 1rem}
        #totals p{margin:0}#totals p:first-child{color:var(--c);font-weight:700}#totals b{font-size:2rem;line-height:1.15}
        #today td{white-space:normal;vertical-align:top}#today small{display:block;font-size:.9em}
        @media(min-width:56rem){#back{position:absolute;top:-.5rem;right:1rem}}
        </style><p id="back"><a href="./">← Back to the experiments</a></p>
        """;

    /// <summary>Returns the totals of both, over the experiments in which they can be compared.</summary>
    public static string WriteTotals(IReadOnlyList<ClassResult> rows)
    {
        ExperimentResult[] results = [.. rows.Select(row => row.Result).Where(result => !result.IsSecret && WhyExcluded(result) is null)];
        return results.Length == 0
            ? Header
            : $"{Header}<section id=\"totals\" aria-label=\"Today's totals\">{Totals("The class today", PromotionMode.Approval, results)}" +
                $"{Totals("Automatic promotion today", PromotionMode.Automatic, results)}</section>";
    }

    /// <summary>Returns a table with a row for each experiment.</summary>
    public static string Write(IReadOnlyList<ClassResult> rows) => rows.Count == 0
        ? ""
        : "<section id=\"today\"><h2>Today's experiments <small>time without a leader</small></h2>" +
            "<div class=\"scroll\" tabindex=\"0\" role=\"region\" aria-label=\"Today's experiments\"><table>" +
            "<thead><tr><th>Experiment</th><th>The class</th><th>Automatic promotion</th><th>Last vote of each phone</th></tr></thead>" +
            $"<tbody>{string.Concat(rows.Where(row => !row.Result.IsSecret).Select(Row))}</tbody></table></div></section>";

    private static string Totals(string title, PromotionMode mode, ExperimentResult[] results)
    {
        ExperimentFigures[] all = [.. results.Select(result => Of(result, mode))];
        return $"<div class=\"{mode.Key}\"><p>{title}</p>" +
            $"<p><b>{Seconds(all.Sum(figures => figures.WithoutLeaderSeconds))}</b> without a leader</p>" +
            $"<p>{Count(all.Sum(figures => figures.FalsePromotions), "false promotion")}</p></div>";
    }

    private static string Row(ClassResult row)
    {
        var (result, approve, reject, wait) = row;
        var excluded = WhyExcluded(result);
        var title = WebUtility.HtmlEncode(result.Title) + Note(excluded is not null, $"Not in the totals: {excluded}", "");
        return $"<tr><td>{title}</td><td>{Cell(Of(result, PromotionMode.Approval))}</td>" +
            $"<td>{Cell(Of(result, PromotionMode.Automatic))}</td>" +
            $"<td>{(approve + reject + wait == 0 ? "" : $"{approve} approve, {reject} reject, {wait} wait")}</td></tr>";
    }

    private static string? WhyExcluded(ExperimentResult result) => LessonPath.Find(result.Key) switch
    {
        { Kind: FaultKind.LoseMajority } => "no operator can affect it",
        { IsAboutFence: true } => "it tests the fence, not the policy",
        _ => result.IsDisturbed ? "disturbed" : null,
    };

    private static string Cell(ExperimentFigures figures)
    {
        var (twice, rejected) = figures.LateWrites;
        return Seconds(figures.WithoutLeaderSeconds)
            + (figures.Predicted is { } predicted ? $" (predicted {Seconds(predicted)})" : "")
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
