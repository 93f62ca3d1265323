using System.Text;
using System.Text.Json;
using Comparison.Experiments;

namespace Comparison.Serving;

/// <summary>
/// Serves the report generated on this machine, or else the bundled one. The page adds the class's results from today and plots its
/// reaction times.
/// </summary>
internal static class ReportPage
{
    /// <summary>The report is a single file, so inline style and script are allowed. It cannot load anything else.</summary>
    private const string ContentSecurity =
        "default-src 'none'; script-src 'unsafe-inline'; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'; " +
        "frame-ancestors 'none'";

    /// <param name="app">The page's server.</param>
    /// <param name="directory">The output directory of scripted runs.</param>
    /// <param name="stage">The lesson.</param>
    public static void MapReport(this WebApplication app, string directory, Stage stage)
    {
        var finished = PageFiles.Read("report/finished.html");
        app.MapGet("/report", (HttpContext context) =>
        {
            var own = Path.Combine(directory, "report.html");
            var (report, from) = File.Exists(own)
                ? (File.ReadAllText(own), "The yearly projection uses a scripted run on this machine.")
                : (finished, "The yearly projection uses the bundled measurements from a scripted run on another machine.");
            context.Response.Headers.ContentSecurityPolicy = ContentSecurity;
            return Results.Text(
                WithClass(report, from, stage.Today(), stage.Classroom?.Reactions ?? []),
                "text/html; charset=utf-8",
                Encoding.UTF8);
        });
    }

    /// <summary>Adds the class's totals to the report's first screen, and its table to the details, below their first plot.</summary>
    /// <param name="report">The report.</param>
    /// <param name="origin">A note on the origin of the report's measurements.</param>
    /// <param name="today">Today's experiments.</param>
    /// <param name="reactions">The reaction times in seconds, which the report's script plots.</param>
    internal static string WithClass(string report, string origin, IReadOnlyList<ClassResult> today, IReadOnlyList<double> reactions)
    {
        const string Title = "</h1>", Heading = "<h2>", End = "</body>";
        var belowTitle = report.IndexOf(Title, StringComparison.Ordinal) + Title.Length;
        var belowPlot = report.IndexOf(Heading, Math.Max(0, report.IndexOf("</svg>", StringComparison.Ordinal)), StringComparison.Ordinal);
        return belowPlot < belowTitle
            ? report
            : report.Insert(belowPlot, $"<p><small>{origin}</small></p>{ClassTable.Write(today)}")
                .Insert(belowTitle, ClassTable.WriteTotals(today))
                .Replace(
                    End,
                    $"<script type=\"application/json\" id=\"class\">{JsonSerializer.Serialize(reactions)}</script>{End}",
                    StringComparison.Ordinal);
    }
}
