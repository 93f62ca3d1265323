using System.Text.Json;
using System.Text.RegularExpressions;
using Failover.BrowserTests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>Tests what the dashboard shows for a healthy cluster, and who can see it.</summary>
[Collection<ApprovedCluster>]
public sealed class OverviewTests(Chromium chromium, ApprovedCluster shared) : IAsyncLifetime
{
    private const string Hostile = ApprovedCluster.Hostile;

    private Cluster _cluster = null!;

    public async ValueTask InitializeAsync()
    {
        chromium.Require();
        _cluster = await shared.ReadyAsync();
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task The_page_shows_its_elections_without_the_functions_that_Safari_16_lacks()
    {
        var leader = await _cluster.LeaderAsync();
        await using var view = await chromium.OpenAsync();
        await view.Page.AddInitScriptAsync("""
            delete URL.canParse;
            delete URL.parse;
            delete AbortSignal.any;
            delete Object.groupBy;
            delete Map.groupBy;
            delete Promise.withResolvers;
            """);

        await view.GoAsync(_cluster.Address("n1"));

        await Expect(view.Role(AriaRole.Article, "Election dispatcher")).ToContainTextAsync($"{leader} leads");
        view.AssertClean();
    }

    [Fact]
    public async Task The_page_is_complete_at_each_width_and_theme_and_makes_no_external_requests()
    {
        var leader = await _cluster.LeaderAsync();
        await using var view = await chromium.OpenAsync();
        await view.GoAsync(_cluster.Address("n1"));
        await Expect(view.Role(AriaRole.Article, "Election dispatcher")).ToContainTextAsync($"{leader} leads");
        await Expect(view.Page.Locator("#picture svg")).ToHaveAttributeAsync("aria-label", new Regex($"{leader}: .*leads dispatcher"));
        await Expect(view.Page.Locator(".time-line rect[class^=member-]")).Not.ToHaveCountAsync(0);
        await Expect(view.Page.Locator("#audit-list")).ToContainTextAsync("promoted");
        await view.Page.GetByText("Terms and candidates").ClickAsync();
        foreach (var (width, height) in new[] { (1280, 900), (390, 900) })
        {
            foreach (var scheme in new[] { ColorScheme.Light, ColorScheme.Dark })
            {
                await view.ShowOnAsync(width, height, scheme);
                await view.ScreenshotAsync($"dashboard-{width}-{scheme}");
                Assert.Empty(await PageCheck.ProblemsAsync(view.Page));
            }
        }

        Assert.NotEmpty(view.Requested);
        Assert.All(view.Requested, url => Assert.StartsWith(_cluster.Address("n1") + "/failover/", url, StringComparison.Ordinal));
        view.AssertClean();
    }

    [Fact]
    public async Task External_input_is_shown_as_text()
    {
        var leader = await _cluster.LeaderAsync();
        await _cluster.ActAsync("n1", $"members/{_cluster.Running.Last(name => name != leader)}/drain", new { reason = Hostile });
        await using var view = await chromium.OpenAsync();

        // Member names are validated, but the page must not rely on that.
        await view.Page.RouteAsync(new Regex(@"/overview\?"), async route =>
        {
            var response = await route.FetchAsync(new RouteFetchOptions { Url = $"{_cluster.Address("n1")}/failover/overview" });
            var body = (await response.TextAsync()).Replace("\"dispatcher\"", JsonSerializer.Serialize(Hostile), StringComparison.Ordinal);
            await route.FulfillAsync(new RouteFulfillOptions { ContentType = "application/json", Body = body });
        });
        await view.Page.RouteAsync("**/failover/events*", route => route.FulfillAsync(new RouteFulfillOptions { ContentType = "text/event-stream", Body = "retry: 60000\n\n" }));
        await view.GoAsync(_cluster.Address("n1"));

        var member = view.Page.Locator("#members tr", new PageLocatorOptions { HasText = "drained" });
        await Expect(member).ToContainTextAsync($"zone={ApprovedCluster.Label}");
        await Expect(member).ToContainTextAsync($": {Hostile}");
        await Expect(view.Page.Locator("tbody.election .disclosure")).ToHaveTextAsync(Hostile);
        await Expect(view.Page.Locator("#audit-list")).ToContainTextAsync(Hostile);
        await view.Page.Locator("tbody.election button[data-act=pause]").ClickAsync();
        await Expect(view.Page.Locator("#dialog-title")).ToHaveTextAsync($"Pause {Hostile}");
        await Expect(view.Page.Locator("main img, main script, dialog img, dialog script")).ToHaveCountAsync(0);
        Assert.Equal("isolate", await member.Locator("bdi").Last.EvaluateAsync<string>("element => getComputedStyle(element).unicodeBidi"));
        await view.Page.UnrouteAllAsync(new PageUnrouteAllOptions { Behavior = UnrouteBehavior.Wait });
        view.AssertClean();
    }

    [Fact]
    public async Task A_term_after_a_recovery_stays_on_one_line_and_shows_its_last_digit()
    {
        await using var view = await chromium.OpenAsync();
        await view.Page.RouteAsync(new Regex(@"/overview\?"), async route =>
        {
            var response = await route.FetchAsync();
            var body = Regex.Replace(await response.TextAsync(), "\"term\":\\d+", "\"term\":1798567429715683");
            await route.FulfillAsync(new RouteFulfillOptions { ContentType = "application/json", Body = body });
        });
        await view.GoAsync(_cluster.Address("n1"));

        var term = view.Page.Locator("tbody.election .summary .term");
        await Expect(term).ToHaveAttributeAsync("title", "Term 1798567429715683");
        var isReadable = await term.EvaluateAsync<bool>(
            """
            cell => {
              const range = document.createRange();
              range.selectNodeContents(cell);
              const lines = new Set([...range.getClientRects()].map(part => part.top));
              return lines.size === 1 && range.getBoundingClientRect().right <= cell.getBoundingClientRect().right;
            }
            """);
        await view.ScreenshotAsync("long-term");
        Assert.True(isReadable);
        await view.Page.UnrouteAllAsync(new PageUnrouteAllOptions { Behavior = UnrouteBehavior.Wait });
        view.AssertClean();
    }

    [Fact]
    public async Task Everything_can_be_done_with_the_keyboard()
    {
        await using var view = await chromium.OpenAsync();
        await view.GoAsync(_cluster.Address("n1"));
        await view.Page.Keyboard.PressAsync("Tab");
        await Expect(view.Role(AriaRole.Link, "Skip to the content")).ToBeFocusedAsync();
        await view.Page.Keyboard.PressAsync("Enter");

        // The page is redrawn continuously, and must preserve the focus.
        var pause = view.Role(AriaRole.Button, "Pause: dispatcher");
        for (var tabs = 0; tabs < 40 && !await pause.EvaluateAsync<bool>("element => element === document.activeElement"); tabs++)
        {
            await view.Page.Keyboard.PressAsync("Tab");
        }

        await Expect(pause).ToBeFocusedAsync();
        await view.Page.Keyboard.PressAsync("Enter");
        await Expect(view.Role(AriaRole.Dialog, "Pause dispatcher")).ToBeVisibleAsync();
        Assert.Empty(await PageCheck.ProblemsAsync(view.Page));
        await view.Page.Keyboard.PressAsync("Escape");
        await Expect(pause).ToBeFocusedAsync();

        await view.Page.Keyboard.PressAsync("Enter");
        await view.Page.GetByLabel("Reason").FillAsync("release day");
        await view.Page.Keyboard.PressAsync("Enter");
        await Expect(view.Page.Locator("#dialog")).ToContainTextAsync("Nothing was changed");
        await view.Role(AriaRole.Button, "Pause").And(view.Page.Locator("[type=submit]")).PressAsync("Enter");
        await Expect(view.Role(AriaRole.Article, "Election dispatcher")).ToContainTextAsync("Paused by anonymous until resumed: release day");
        await Expect(view.Page.Locator("#toasts")).ToContainTextAsync("Pause: done");
        view.AssertClean();
    }
}
