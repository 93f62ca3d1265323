using System.Text.Json;
using Comparison.Experiments;
using Comparison.Serving;
using Failover.BrowserTests.Support;
using Microsoft.Playwright;

namespace Failover.BrowserTests;

/// <summary>The sample report with a screen reader, with a keyboard, and without colors.</summary>
public sealed class ReportAccessibilityTests(Chromium chromium) : IAsyncLifetime
{
    private WatchedPage _view = null!;

    private IPage Page => _view.Page;

    public async ValueTask InitializeAsync()
    {
        var results = RecordedLesson.Load().Last().Value!["results"].Deserialize<ExperimentResult[]>(JsonSerializerOptions.Web)!;
        ClassResult[] today = [.. results.Select(result => new ClassResult(result, Approve: 2, Reject: 0))];
        _view = await chromium.OpenAsync(390, height: 844);
        await Page.SetContentAsync(ReportPage.WithClass(PageFiles.Read("report/finished.html"), "", today, reactions: []));
        await Page.Locator("summary").ClickAsync();
    }

    public ValueTask DisposeAsync() => _view?.DisposeAsync() ?? ValueTask.CompletedTask;

    [Fact]
    public async Task Sliders_are_read_as_durations_and_only_a_new_verdict_is_announced()
    {
        Assert.Equal(["0 seconds", "5 minutes", "15 seconds", "mixed"], await ValuesAsync());
        await Announcements.RecordAsync(Page);

        await Page.Locator("#price").FillAsync("1");
        await Page.Locator("#reaction").FillAsync("100");
        Assert.Equal(["Immediate automatic promotion loses least."], await Announcements.TakeAsync(Page));

        await Page.Locator("#freeze").PressAsync("End");
        Assert.Equal(["1.1 seconds", "4 hours", "15 seconds", "1 minute"], await ValuesAsync());

        Task<string[]> ValuesAsync() => Page.Locator("input").EvaluateAllAsync<string[]>("all => all.map(one => one.ariaValueText)");
    }

    [Fact]
    public async Task Each_line_has_a_distinct_pattern_that_its_legend_repeats()
    {
        const string Patterns = "all => all.map(one => getComputedStyle(one).strokeDasharray)";

        // At no cost, the line of the delay is above the plot.
        await Page.Locator("#price").FillAsync("70");
        var lines = await Page.Locator("#year polyline").EvaluateAllAsync<string[]>(Patterns);

        Assert.Equal(4, lines.Distinct().Count());
        Assert.Equal(lines, await Page.Locator("#year .legend .line").EvaluateAllAsync<string[]>(Patterns));
    }

    [Fact]
    public async Task Bars_are_printed_and_survive_forced_colors()
    {
        const string Fills = "all => all.map(one => getComputedStyle(one).background)";
        var bars = Page.Locator(".downtime, .mistakes");
        var normal = await bars.EvaluateAllAsync<string[]>(Fills);

        await Page.EmulateMediaAsync(new() { ForcedColors = ForcedColors.Active });

        Assert.Equal(normal, await bars.EvaluateAllAsync<string[]>(Fills));
        var printed = await bars.EvaluateAllAsync<string[]>("all => all.map(one => getComputedStyle(one).webkitPrintColorAdjust)");
        Assert.Equal(["exact"], printed.Distinct());
    }

    [Fact]
    public async Task Tables_can_be_scrolled_by_keyboard()
    {
        // Chromium focuses any scrolling element, but other browsers need the tabindex.
        Assert.Equal(4, await Page.Locator(".scroll[tabindex='0'][role=region][aria-label] > table").CountAsync());

        await _view.Role(AriaRole.Region, "Measurements").PressAsync("ArrowRight");

        await Page.WaitForFunctionAsync("document.activeElement.scrollLeft > 0");
    }
}
