using System.Runtime.Versioning;
using System.Text;
using System.Text.Json;

namespace Comparison.Serving;

/// <summary>
/// Serves the report generated on this machine, or else the bundled one. The page starts with the class's results from today and plots its
/// reaction times.
/// </summary>
[UnsupportedOSPlatform("windows")]
internal static class ReportPage
{
    /// <summary>The report is a single file, so inline style and script are allowed. It cannot load anything else.</summary>
    private const string ContentSecurity =
        "default-src 'none'; script-src 'unsafe-inline'; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'; " +
        "frame-ancestors 'none'";

    private const string Begin = "<body>";
    private const string End = "</body>";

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
                ? (File.ReadAllText(own), "The report below was written by a script on this machine.")
                : (finished, "The report below comes with the program: it was measured on another machine, by a script.");
            context.Response.Headers.ContentSecurityPolicy = ContentSecurity;
            return Results.Text(
                WithClass(report, ClassTable.Write(stage.Today(), from), stage.Classroom?.Reactions ?? []),
                "text/html; charset=utf-8",
                Encoding.UTF8);
        });
    }

    /// <summary>Inserts today's results at the top, and the reaction times in seconds as data for the report's script.</summary>
    internal static string WithClass(string report, string today, IReadOnlyList<double> reactions) => report
        .Replace(Begin, Begin + today, StringComparison.Ordinal)
        .Replace(
            End,
            $"<script type=\"application/json\" id=\"class\">{JsonSerializer.Serialize(reactions)}</script>{End}",
            StringComparison.Ordinal);
}
