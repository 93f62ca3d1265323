using System.Text.RegularExpressions;
using Failover.BrowserTests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>Tests that the dashboard shows a vacancy first, with its cause, duration and fix.</summary>
[Collection<ApprovedCluster>]
public sealed class VacancyTests(Chromium chromium, ApprovedCluster shared) : IAsyncLifetime
{
    private Cluster _cluster = null!;

    public async ValueTask InitializeAsync()
    {
        chromium.Require();
        _cluster = await shared.ReadyAsync();
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [LongFact]
    public async Task The_page_warns_before_a_drain_causes_a_vacancy_and_shows_it_afterwards()
    {
        var leader = await _cluster.LeaderAsync();
        await using var view = await OpenAsync(_cluster.Running.First(name => name != leader));
        var page = new OperatorPage(view);
        await Expect(page.Election).ToContainTextAsync($"{leader} leads");

        await page.OpenDialogAsync("drain", leader);
        var caution = page.Dialog.Locator(".caution");
        await Expect(caution).ToContainTextAsync($"{leader} leads dispatcher. Its policy requires approval: it will have no leader until you approve.");
        await view.ScreenshotAsync("drain-before", fullPage: false);
        await caution.Locator("button[data-act=hand-over]").ClickAsync();
        await Expect(page.Dialog).ToContainTextAsync("Hand over dispatcher");
        await page.Dialog.Locator("[data-close]").ClickAsync();

        await page.OpenDialogAsync("drain", leader);
        await page.ReasonAsync("a new\tkernel");
        await page.SendAsync();
        await Expect(page.Toasts.Locator(".toast.bad")).ToContainTextAsync("Drain: done, but dispatcher has no leader");
        await Expect(page.Member(leader)).ToContainTextAsync("Drained by anonymous: a new kernel");
        await view.ScreenshotAsync("drain-after", fullPage: false);
        await page.Toasts.Locator("button[data-act=approve]").ClickAsync();
        await Expect(page.Dialog).ToContainTextAsync("Approve a leader for dispatcher");
        await page.SubmitAsync("Approve", "leads in term");

        // Earlier tests may have killed three leaders of the shared cluster.
        await Expect(page.Page).ToHaveTitleAsync(new Regex("^(1 election failing · )?Failover"));
        view.AssertClean();
    }

    [Fact]
    public async Task The_vacancy_and_its_actions_are_in_the_viewport_on_each_screen()
    {
        var leader = await _cluster.LeaderAsync();
        var via = _cluster.Running.First(name => name != leader);
        await _cluster.KillAsync(leader);
        await using var view = await OpenAsync(via);
        var page = new OperatorPage(view);
        await Expect(page.Request.Locator(".vacancy")).ToHaveTextAsync(new Regex(@"^dispatcher has had no leader for (\d+ min )?\d+ s$"));
        await Expect(page.Page).ToHaveTitleAsync(new Regex(@"^\(1\) dispatcher: no leader for .+ · Failover"));
        foreach (var (width, height) in new[] { (1280, 800), (1920, 1080), (390, 844) })
        {
            foreach (var scheme in new[] { ColorScheme.Light, ColorScheme.Dark })
            {
                await view.ShowOnAsync(width, height, scheme);
                await Expect(page.Request.Locator(".vacancy")).ToBeInViewportAsync(new LocatorAssertionsToBeInViewportOptions { Ratio = 1 });
                await Expect(page.Request.Locator("button[data-act=approve]")).ToBeInViewportAsync(new LocatorAssertionsToBeInViewportOptions { Ratio = 1 });
                await view.ScreenshotAsync($"vacancy-{width}-{scheme}", fullPage: false);
                Assert.Empty(await PageCheck.ProblemsAsync(view.Page));
            }
        }

        await RejectAsync(page);
        await view.ScreenshotAsync("vacancy-rejected");
        view.AssertClean();
    }

    [LongFact]
    public async Task A_vacancy_without_a_proposed_candidate_is_highlighted_and_offers_a_fix()
    {
        var leader = await _cluster.LeaderAsync();
        var via = _cluster.Running.First(name => name != leader);
        await _cluster.ActAsync(via, "elections/dispatcher/pause", new { reason = "the data centre moves" });
        await _cluster.KillAsync(leader);
        await using var view = await OpenAsync(via);
        var page = new OperatorPage(view);

        var seat = page.Page.Locator("article.no-request");
        await Expect(seat.Locator(".vacancy")).ToHaveTextAsync(new Regex(@"^dispatcher has had no leader for (\d+ min )?\d+ s$"));
        await Expect(seat).ToContainTextAsync("it is paused by anonymous (the data centre moves).");
        await view.ScreenshotAsync("vacancy-paused");
        await seat.Locator("button[data-act=resume]").ClickAsync();
        await page.SubmitAsync("Resume", "dispatcher");

        await Expect(page.Request).ToBeVisibleAsync();
        await Expect(seat).ToHaveCountAsync(0);
        view.AssertClean();
    }

    [LongFact]
    public async Task Without_a_majority_the_page_shows_no_leader_and_lists_the_members_to_start()
    {
        var leader = await _cluster.LeaderAsync();
        var last = _cluster.Running.First(name => name != leader);
        await using var view = await OpenAsync(last);
        var page = new OperatorPage(view);
        await Expect(page.Election).ToContainTextAsync($"{leader} leads");

        var dead = _cluster.Running.Where(name => name != last).Order(StringComparer.Ordinal).ToArray();
        await Task.WhenAll(dead.Select(_cluster.KillAsync));

        await Expect(page.Page.Locator("#notice")).ToContainTextAsync(
            $"No majority: {dead[0]} and {dead[1]} are not responding. No member can lead or be promoted. Start one of them.",
            new LocatorAssertionsToContainTextOptions { Timeout = 60_000 });
        await Expect(page.Election).ToContainTextAsync("No member can lead");
        await Expect(page.Page.Locator("main .current, .crown")).ToHaveCountAsync(0);
        await Expect(page.Page.Locator("button[data-act]:enabled:not([data-act=explain])")).ToHaveCountAsync(0);
        await Expect(page.Page).ToHaveTitleAsync(new Regex("^No majority · "));
        await view.ScreenshotAsync("no-majority");

        await _cluster.RestoreAsync();
        Assert.True((bool)(await _cluster.StatusAsync(leader))["hasSession"]!);
        await Expect(page.Election).ToContainTextAsync($"{await _cluster.LeaderAsync()} leads");
    }

    private static async Task RejectAsync(OperatorPage page)
    {
        var rejected = (await page.Request.Locator("button[data-act=approve]").InnerTextAsync()).Split(' ')[1];
        await page.OpenDialogAsync("reject");
        await page.ReasonAsync("its disk is worn");
        await page.SubmitAsync("Reject", $"{rejected} is not proposed again during this vacancy");

        var row = page.Request.Locator("tbody tr", new LocatorLocatorOptions { Has = page.Page.GetByRole(AriaRole.Rowheader, new PageGetByRoleOptions { Name = rejected, Exact = true }) });
        await Expect(row).ToContainTextAsync("rejected by anonymous: its disk is worn");
    }

    private async Task<WatchedPage> OpenAsync(string member)
    {
        var view = await chromium.OpenAsync();
        await view.GoAsync(_cluster.Address(member));
        return view;
    }
}
