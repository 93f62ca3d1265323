using Microsoft.Playwright;

namespace Failover.BrowserTests.Support;

/// <summary>Records what a page writes to its live regions, which a screen reader would speak.</summary>
internal static class Announcements
{
    private static readonly string Script =
        new StreamReader(typeof(Announcements).Assembly.GetManifestResourceStream("announcements.js")!).ReadToEnd();

    public static Task RecordAsync(IPage page) => page.EvaluateAsync(Script);

    /// <summary>Returns the texts that were written since the previous call.</summary>
    public static Task<string[]> TakeAsync(IPage page) => page.EvaluateAsync<string[]>("window.announcements.splice(0)");
}
