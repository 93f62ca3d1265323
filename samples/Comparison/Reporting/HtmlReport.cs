using System.Net;
using System.Text;

namespace Comparison.Reporting;

/// <summary>Writes the report as a self-contained HTML file.</summary>
internal static class HtmlReport
{
    private const double Headroom = 1.25;

    public static string Write(Report report)
    {
        var body = new StringBuilder();
        body.Append("<h1>Automatic or operator-approved?</h1>");
        body.Append(YearControls.Ask(report));
        foreach (var warning in report.Warnings)
        {
            body.Append("<p class=\"bad\">").Append(Encode(warning)).Append("</p>");
        }

        // A violated guarantee must not be hidden behind a click.
        body.Append(report.Violations.Any() ? "<details open>" : "<details>").Append("<summary>Assumptions and measurements</summary>");
        body.Append("<div class=\"choose\"><div>")
            .Append(YearControls.Write(report))
            .Append("</div><div id=\"year\">")
            .Append(Legend(report, LineKey("delay", Report.DelayTitle)))
            .Append(YearPlot(report))
            .Append("</div></div>");
        body.Append("<p>").Append(Encode(report.Verdict())).Append("</p>");
        body.Append("<p>").Append(Encode(report.WhatIsLost())).Append("</p>");
        body.Append("<h2>Measurements</h2>");
        body.Append("<p>The same faults are injected at the same time into clusters of three real processes under the same load.</p>");
        body.Append(Table("Measurements", ReportTables.Measured(report)));
        body.Append(report.Violations.Any()
            ? $"<ul class=\"bad\">{string.Concat(report.Violations.Select(violation => $"<li>{Encode(violation)}</li>"))}</ul>"
            : "<p class=\"good\">All checks passed (one leader at a time, increasing terms, no lost or duplicate results) " +
                "in every scenario and mode.</p>");
        body.Append("<h2>Tasks completed per second in each scenario</h2>")
            .Append(Legend(report, Key("<rect class=\"band fault\" width=\"42\" height=\"12\"/>", "Fault active")));
        foreach (var outcome in report.Outcomes)
        {
            body.Append("<figure><figcaption><b>")
                .Append(Encode(outcome.Name))
                .Append("</b> ")
                .Append(Encode(outcome.Says))
                .Append("</figcaption>")
                .Append(WorkPlot(outcome))
                .Append("</figure>");
        }

        body.Append("<h2>Assumptions <small>parameters of the script</small></h2>")
            .Append(Table("Assumptions", ReportTables.Parameters(report)));
        body.Append("<h2>Yearly projection <small>computed</small></h2>")
            .Append($"<p>{Report.CrashAssumption}</p>")
            .Append(Table("Yearly projection", ReportTables.Yearly(report)));
        body.Append("<footer>")
            .Append(report.Command is { } command ? $"<code>{Encode(command)}</code><br>" : "")
            .Append("Seed ")
            .Append(report.Seed)
            .Append(". ")
            .Append(Encode(report.Machine))
            .Append("</footer></details>");
        return $"""
            <!doctype html><html lang="en"><head><meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1"><title>Automatic or operator-approved?</title>
            <style>{Style}</style></head><body>{body}{YearControls.Script(report)}</body></html>

            """;
    }

    private static string YearPlot(Report report)
    {
        var reactions = Report.SampleReactions(steps: 400);
        var year = report.Year;
        var lines = report.Modes.Select(mode =>
                (mode.Key, Points: reactions.Select(reaction => (X: reaction, Y: year.Of(mode.Key, reaction).LossMinutes)).ToArray()))
            .ToArray();

        // Scale the axis to show the automatic line and the crossover. The line of a slow operator is clipped at the top.
        var automatic = lines[0].Points[0].Y;
        var plot = new SvgPlot("Minutes lost per year by operator reaction time", "operator's reaction time", "minutes lost per year")
        {
            XMin = Report.FromSeconds,
            XMax = Report.ToSeconds,
            YMax = Math.Max(1, Math.Min(lines.Max(line => line.Points.Max(point => point.Y)), Math.Max(automatic, 1) * 2 * Headroom)),
            IsLogarithmic = true,
        };
        foreach (var tick in new double[] { 1, 10, 60, 600, 3600, 14400 })
        {
            plot.XTick(tick, Words.Time(tick));
        }

        foreach (var (key, points) in lines)
        {
            plot.Line(key, points);
        }

        plot.Line("delay", [(Report.FromSeconds, year.AfterDelay().LossMinutes), (Report.ToSeconds, year.AfterDelay().LossMinutes)]);
        foreach (var crossover in report.Crossovers)
        {
            plot.AddMarker(
                crossover.ReactionSeconds,
                $"above {Words.Time(crossover.ReactionSeconds)} {report.Title(crossover.BetterAbove).ToLowerInvariant()} loses less");
        }

        return plot.Draw();
    }

    private static string WorkPlot(ScenarioOutcome outcome)
    {
        var seconds = Math.Max(2, outcome.Modes.Max(mode => mode.DonePerSecond.Count) - 1);
        var plot = new SvgPlot($"Tasks completed per second: {outcome.Name}", "seconds", "tasks per second")
        {
            XMin = 0,
            XMax = seconds,
            YMax = Math.Max(1, outcome.Modes.Max(mode => mode.DonePerSecond.DefaultIfEmpty(0).Max())),
        };

        // The fault starts shortly after the start of the plot.
        var lead = Math.Max(0, seconds - outcome.ObservedSeconds);
        plot.Band(lead, lead + outcome.FaultSeconds, "fault");
        for (var tick = 0; tick <= seconds; tick += 5)
        {
            plot.XTick(tick, tick.ToString(System.Globalization.CultureInfo.InvariantCulture));
        }

        foreach (var mode in outcome.Modes)
        {
            plot.Line(mode.Mode, mode.DonePerSecond.Select((rate, index) => ((double)index, rate)));
        }

        return plot.Draw();
    }

    private static string Legend(Report report, string more = "")
    {
        var keys = report.Modes.Select(mode => LineKey(mode.Key, mode.Title));
        return $"<p class=\"legend\">{string.Concat(keys)}{more}</p>";
    }

    private static string LineKey(string style, string title) => Key($"<path class=\"line {style}\" d=\"M0 6h42\"/>", title);

    /// <summary>Draws a legend's entry with the styles of the plot, so that it shows a line's pattern as well as its color.</summary>
    private static string Key(string shape, string title) =>
        $"<span><svg class=\"key\" viewBox=\"0 0 42 12\" aria-hidden=\"true\">{shape}</svg>{Encode(title)}</span>";

    private static string Table(string name, ReportTable table)
    {
        var text = new StringBuilder($"<div class=\"scroll\" tabindex=\"0\" role=\"region\" aria-label=\"{name}\"><table><thead><tr>");
        text.AppendJoin("", table.Head.Select(cell => $"<th>{Encode(cell)}</th>")).Append("</tr></thead><tbody>");
        foreach (var row in table.Rows)
        {
            text.Append("<tr>").AppendJoin("", row.Select(cell => $"<td>{Encode(cell)}</td>")).Append("</tr>");
        }

        return text.Append("</tbody></table></div>").ToString();
    }

    private static string Encode(string text) => WebUtility.HtmlEncode(text);

    private const string Style = """
        :root{font-size:clamp(16px,min(1.25vw,2vh),22px);color-scheme:light dark;
          --ink:#1a2230;--soft:#5b6678;--line:#d9dee6;--paper:#fff;
          --automatic:#2563eb;--approval:#c2410c;--limits:#0f766e;--delay:#7e22ce;--bad:#b91c1c}
        @media(prefers-color-scheme:dark){:root{--ink:#e6e9ef;--soft:#9aa5b5;--line:#333c4a;--paper:#12161d;
          --automatic:#7aa2ff;--approval:#ff9d66;--limits:#4fd1c0;--delay:#d8a6ff;--bad:#ff8f8f}}
        body{font:1rem/1.5 system-ui,sans-serif;color:var(--ink);background:var(--paper);max-width:70rem;margin:1.2rem auto;padding:0 1rem;
          position:relative}
        h1{font-size:1.9rem;line-height:1.2;margin:0 0 1rem}h2{font-size:1.15rem;margin:1.5rem 0 .5rem}
        small{color:var(--soft);font-weight:400;font-size:.8em}
        #ask p{margin:0}#ask h2{font-size:1.7rem;line-height:1.2;margin:1.1rem 0 .2rem}
        .slider{display:flex;align-items:center;gap:1rem}.slider input{flex:1;min-width:0;height:2rem}
        .slider label{width:22rem;font-weight:700}
        .slider output{width:9rem;white-space:nowrap;font-size:2rem;line-height:1.2;font-weight:700;text-align:right}
        #ask .caption{display:flex;flex-wrap:wrap;gap:0 1.5rem;margin:.6rem 0 .1rem;color:var(--soft)}.caption b{margin-right:auto}
        .policy{display:grid;grid-template-columns:minmax(0,1fr) 5.5rem;gap:0 1rem;align-items:center;padding:.3rem 0;line-height:1.3}
        .policy b{display:block;color:var(--c);font-size:1.25rem}.policy p:first-child{grid-column:1/-1}
        .bar{display:flex;height:1.8rem}.minutes{color:var(--c);font-size:1.7rem;font-weight:700;text-align:right}
        .downtime,.mistakes{forced-color-adjust:none;-webkit-print-color-adjust:exact;print-color-adjust:exact}
        .downtime{background:var(--c)}.caption .key{--c:var(--soft);width:1.4rem}
        .mistakes{background:repeating-linear-gradient(135deg,var(--c) 0 2px,var(--paper) 2px 6px);box-shadow:inset 0 0 0 1px var(--c)}
        @media(min-width:56rem){.policy{grid-template-columns:37rem minmax(0,1fr) 5.5rem}.policy p:first-child{grid-column:auto}}
        #ask #pays{font-size:1.45rem;font-weight:700;line-height:1.3;border-left:4px solid var(--ink);padding-left:.8rem;margin:.9rem 0}
        summary{cursor:pointer;font-weight:600}a{color:inherit}
        .price{display:grid;grid-template-columns:max-content minmax(8rem,1fr) 5rem;gap:.4rem .8rem;align-items:center;font-size:1.05rem}
        @media(min-width:56rem){.choose{display:grid;grid-template-columns:17rem minmax(0,1fr);gap:0 1.5rem;align-items:center}
          .choose .price{grid-template-columns:1fr 4.8rem}.choose label{grid-column:1/-1}.choose .legend{margin:.3rem 0 0}}
        input{accent-color:var(--automatic)}
        .price output{font-weight:600}
        .good{color:var(--limits)}.bad{color:var(--bad)}
        .scroll{overflow-x:auto}table{width:100%;border-collapse:collapse;font-size:.9rem;font-variant-numeric:tabular-nums}
        th,td{text-align:left;padding:.25rem .5rem;border-bottom:1px solid var(--line);white-space:nowrap}
        th{color:var(--soft);font-weight:500;white-space:normal;vertical-align:bottom;line-height:1.25}
        svg{width:100%;height:auto;display:block}.line{fill:none;stroke-width:2.2;stroke-linejoin:round}
        .automatic{stroke:var(--automatic);--c:var(--automatic)}.approval{stroke:var(--approval);--c:var(--approval);stroke-dasharray:12 3}
        .limits{stroke:var(--limits);--c:var(--limits);stroke-dasharray:8 4 2 4}
        .delay{stroke:var(--delay);--c:var(--delay);stroke-dasharray:2 3}
        .grid,.tick{stroke:var(--line)}.label{fill:var(--soft);font-size:12px}.mark{stroke:var(--ink);stroke-dasharray:3 3}
        .answer{stroke:var(--ink);stroke-width:2;opacity:.6}
        .marktext{fill:var(--ink);font-size:12px;paint-order:stroke;stroke:var(--paper);stroke-width:4px}
        .band.fault{fill:#dc2626;fill-opacity:.1;stroke:var(--soft);stroke-width:.5}
        .key{display:inline-block;width:2.8rem;height:.8rem;margin-right:.4rem}
        .legend>span{display:inline-block;margin-right:1rem}
        @media(max-width:30rem){.label,.marktext{font-size:17px}.price{display:block}.price label{display:block}
          .price input{width:calc(100% - 5rem);vertical-align:middle}.slider{flex-wrap:wrap;row-gap:0}.slider label{width:100%}}
        @media print{table{font-size:.7rem}td{white-space:normal}figure,#year{break-inside:avoid}}
        figure{margin:1rem 0}figcaption{font-size:.9rem;color:var(--soft)}figcaption b{color:var(--ink)}
        footer{color:var(--soft);margin-top:2rem;font-size:.85rem}
        """;
}
