using System.Text.Json;
using Microsoft.Playwright;

namespace Failover.BrowserTests.Support;

/// <summary>Accessibility and layout checks that apply to every state of a page.</summary>
internal static class PageCheck
{
    private static readonly string Script = new StreamReader(typeof(PageCheck).Assembly.GetManifestResourceStream("problems.js")!).ReadToEnd();

    /// <summary>Returns the dashboard elements that lack a name or a label, or do not fit.</summary>
    public static Task<string[]> ProblemsAsync(IPage page) => ProblemsAsync(page, new { main = 1, header = 1, nav = 1, h1 = 1 });

    /// <summary>Checks any page. <paramref name="landmarks"/> maps element names to their required counts.</summary>
    public static async Task<string[]> ProblemsAsync(IPage page, object landmarks) =>
        (await page.EvaluateAsync<JsonElement>(Script, landmarks)).EnumerateArray().Select(problem => problem.GetString()!).ToArray();
}
