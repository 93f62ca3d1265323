using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Failover.BrowserTests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>A dashboard that loses its member is marked as out of date, stays where it is, and recovers.</summary>
public sealed class ConnectionTests(Chromium chromium)
{
    [Fact]
    public async Task A_visible_and_a_hidden_tab_are_outdated_until_the_stopped_cluster_restarts()
    {
        chromium.Require();
        await using var cluster = new Cluster();
        await cluster.StartAsync();
        await using var view = await chromium.OpenAsync();
        await using var second = new WatchedPage(view.Page.Context, await view.Page.Context.NewPageAsync());
        var (visible, hidden) = (new OperatorPage(view), new OperatorPage(second));
        await view.GoAsync(cluster.Address("n1"));
        await second.GoAsync(cluster.Address("n1"));
        await view.Page.GetByLabel("Filter by election").SelectOptionAsync("dispatcher");
        await hidden.SetHiddenAsync(true);
        var (address, term) = (view.Page.Url, await cluster.TermAsync());

        // The member of the page stops first, so the page still lists the others as running.
        await cluster.KillAsync("n1");
        await Task.WhenAll(cluster.Running.ToArray().Select(cluster.KillAsync));

        await visible.ExpectOutdatedAsync("Disconnected");
        await hidden.ExpectOutdatedAsync("Disconnected");
        await CheckScreensAsync(view);
        for (var poll = 0; poll < 4; poll++)
        {
            await view.Page.WaitForRequestAsync(new Regex(@"/overview\?"));
        }

        Assert.Equal(address, view.Page.Url);
        await Expect(view.Page.Locator("#notice :is(a, button)")).ToHaveCountAsync(2);
        await Expect(view.Page.Locator("#audit-place")).ToHaveTextAsync(new Regex(@"^Records \d+ to \d+$"));

        await cluster.RestoreAsync();

        foreach (var page in new[] { visible, hidden })
        {
            await page.ExpectLiveAsync("n1");
            await Expect(page.Audit("promoted", $"term {term + 1}")).ToBeVisibleAsync();
            await Expect(page.Page.Locator("#notice")).ToBeHiddenAsync();
        }

        await view.Page.ReloadAsync();
        await visible.ExpectLiveAsync("n1");
        await Expect(view.Page.GetByLabel("Filter by election")).ToHaveValueAsync("dispatcher");
        view.AssertNoFault();
        second.AssertNoFault();
    }

    [Fact]
    public async Task A_filter_that_was_chosen_offline_applies_after_the_page_has_reconnected()
    {
        chromium.Require();
        await using var fleet = new Fleet(applications: 3, elections: 2, billing: 2);
        await fleet.StartAsync();
        await using var view = await chromium.OpenAsync();
        await view.Page.Clock.InstallAsync();
        await view.GoAsync(fleet.Address);
        var page = new OperatorPage(view);
        var trail = view.Page.Locator("#audit-list");
        await Expect(trail).ToContainTextAsync("billing-02");

        await view.Page.Context.SetOfflineAsync(true);
        await page.ExpectOutdatedAsync("Disconnected");
        await view.Page.GetByLabel("Filter by election").SelectOptionAsync("billing-01");
        await Expect(page.Toasts).ToContainTextAsync("The data could not be read.");
        await view.Page.Context.SetOfflineAsync(false);

        await page.ExpectLiveAsync("n1");
        await Expect(view.Page).ToHaveTitleAsync("Failover");
        await Expect(trail).Not.ToContainTextAsync("billing-02");
        await Expect(trail).ToContainTextAsync("billing-01");
        await view.Page.Clock.FastForwardAsync(OperatorPage.ToastMs);
        await Expect(page.Toasts).ToBeEmptyAsync();
        view.AssertNoFault();
    }

    [Fact]
    public async Task The_page_is_outdated_while_its_member_has_no_session()
    {
        chromium.Require();
        await using var fleet = new Fleet(applications: 3, elections: 1, billing: 0);
        await fleet.StartAsync();
        await using var view = await chromium.OpenAsync();
        await view.GoAsync(fleet.Address);
        var page = new OperatorPage(view);

        // A real partition would soon be reported as an outage instead.
        await view.Page.RouteAsync("**/overview*", async route =>
        {
            var response = await route.FetchAsync(new() { Headers = [new("Accept", "application/json")] });
            var overview = JsonNode.Parse(await response.TextAsync())!;
            overview["hasSession"] = false;
            await route.FulfillAsync(new() { ContentType = "application/json", Body = overview.ToJsonString() });
        });
        await page.ExpectOutdatedAsync("No session");

        await view.Page.UnrouteAllAsync(new() { Behavior = UnrouteBehavior.IgnoreErrors });
        await page.ExpectLiveAsync("n1");
        view.AssertNoFault();
    }

    /// <summary>The warning must be in view at the end of the page too, and the redraw after a resize must keep the title.</summary>
    private static async Task CheckScreensAsync(WatchedPage view)
    {
        await view.Page.EmulateMediaAsync(new() { ReducedMotion = ReducedMotion.Reduce });
        foreach (var (width, scheme) in new[] { (360, ColorScheme.Light), (360, ColorScheme.Dark), (960, ColorScheme.Light) })
        {
            await view.ShowOnAsync(width, 740, scheme);
            await view.Page.EvaluateAsync("() => scrollTo(0, 0)");
            await view.ScreenshotAsync($"disconnected-{width}-{scheme}", fullPage: false);
            Assert.Empty(await PageCheck.ProblemsAsync(view.Page));

            await view.Page.Locator("footer").ScrollIntoViewIfNeededAsync();
            await Expect(view.Page.Locator("#connection")).ToBeInViewportAsync(new() { Ratio = 1 });
            await view.ScreenshotAsync($"disconnected-{width}-{scheme}-scrolled", fullPage: false);
        }

        var title = await view.Page.EvaluateAsync<string>("() => { dispatchEvent(new Event('resize')); return document.title; }");
        Assert.StartsWith("Disconnected", title, StringComparison.Ordinal);
    }
}
