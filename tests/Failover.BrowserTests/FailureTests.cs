using Failover.BrowserTests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>Tests failures and decisions on a cluster that requires operator approval.</summary>
[Collection<ApprovedCluster>]
public sealed class FailureTests(Chromium chromium, ApprovedCluster shared) : IAsyncLifetime
{
    private Cluster _cluster = null!;

    public async ValueTask InitializeAsync()
    {
        chromium.Require();
        _cluster = await shared.ReadyAsync();
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task The_approved_candidate_replaces_a_killed_leader()
    {
        var leader = await _cluster.LeaderAsync();
        await using var view = await chromium.OpenAsync();
        await view.GoAsync(_cluster.Address(_cluster.Running.First(name => name != leader)));
        await _cluster.KillAsync(leader);

        var request = view.Page.Locator("article.request");
        await Expect(request).ToContainTextAsync("No: its leadership has ended");
        await Expect(request).ToContainTextAsync("refuses connections");
        await Expect(request).ToContainTextAsync("2 of 3 connected; no more may fail");
        await Expect(new OperatorPage(view).Election).ToContainTextAsync("Awaiting approval");
        await Expect(view.Page.Locator("#announcer")).ToContainTextAsync("dispatcher");
        Assert.Empty(await PageCheck.ProblemsAsync(view.Page));

        await request.Locator("button[data-act=approve]").ClickAsync();
        Assert.Empty(await PageCheck.ProblemsAsync(view.Page));
        var candidate = await view.Page.GetByLabel("Candidate", new() { Exact = true }).InputValueAsync();
        await view.Page.GetByLabel("Reason (optional)").FillAsync("seen and approved");
        await view.Page.Locator("dialog button[value=go]").ClickAsync();

        await Expect(new OperatorPage(view).Election).ToContainTextAsync($"{candidate} leads");
        await Expect(view.Page.Locator("article.request")).ToBeHiddenAsync();
        await Expect(view.Page.Locator("#audit-list")).ToContainTextAsync("seen and approved");
        Assert.Equal(candidate, await _cluster.LeaderAsync());
        view.AssertClean();
    }

    [LongFact]
    public async Task A_late_decision_shows_what_happened()
    {
        var leader = await _cluster.LeaderAsync();
        var via = _cluster.Running.First(name => name != leader);
        await using var view = await chromium.OpenAsync();
        await view.GoAsync(_cluster.Address(via));
        await _cluster.KillAsync(leader);
        await Expect(view.Page.Locator("article.request")).ToContainTextAsync("No: its leadership has ended");
        await view.Page.Locator("article.request button[data-act=reject]").ClickAsync();
        await view.Page.GetByLabel("Reason").FillAsync("not this one");

        await _cluster.ApproveAsync(via);

        await Expect(view.Page.Locator("dialog .warning")).ToContainTextAsync("has been closed");
        await view.Page.Locator("dialog button[value=go]").ClickAsync();
        await Expect(view.Page.Locator("dialog .answer")).ToContainTextAsync(OperatorPage.DoesNotFit);
    }

    [Fact]
    public async Task A_link_opens_the_same_view_on_another_member_when_the_member_dies()
    {
        await using var view = await chromium.OpenAsync();
        var (leader, term) = (await _cluster.LeaderAsync(), await _cluster.TermAsync());
        var own = _cluster.Running.First(name => name != leader);
        await view.GoAsync(_cluster.Address(own));
        await view.Page.GetByLabel("Filter by election").SelectOptionAsync("dispatcher");
        await _cluster.KillAsync(own);

        await view.Role(AriaRole.Link, $"Go to {leader}").ClickAsync();

        await Expect(view.Page.Locator("#connection")).ToContainTextAsync($"Live from {leader}");
        await Expect(view.Page.GetByLabel("Filter by election")).ToHaveValueAsync("dispatcher");

        // Events and commands now use that member.
        await view.Role(AriaRole.Button, "Hand over: dispatcher").ClickAsync();
        await view.Page.Locator("dialog button[value=go]").ClickAsync();
        await Expect(new OperatorPage(view).Election).ToContainTextAsync($"term {term + 1}");
        view.AssertNoFault();
    }

    [Fact]
    public async Task Behind_a_proxy_the_links_to_other_members_omit_its_path()
    {
        await using var view = await chromium.OpenAsync();
        var member = _cluster.Address("n1");
        var proxy = $"https://{new Uri(member).Authority}/ops";
        var isDown = false;
        await view.Page.RouteAsync($"{proxy}/**", async route =>
        {
            // An intercepted response cannot be streamed, so the page polls.
            var path = route.Request.Url[proxy.Length..];
            await (isDown || path.Contains("/events", StringComparison.Ordinal)
                ? route.AbortAsync()
                : route.FulfillAsync(new() { Response = await route.FetchAsync(new() { Url = member + path }) }));
        });
        await view.GoAsync(proxy);

        isDown = true;

        await Expect(view.Role(AriaRole.Link, "Go to n2")).ToHaveAttributeAsync("href", $"{_cluster.Address("n2")}/failover/");

        // That document would add half to the size of the page.
        Assert.DoesNotContain(view.Requested, url => url.EndsWith("/openapi.json", StringComparison.Ordinal));
        view.AssertNoFault();
    }

    [LongFact]
    public async Task The_page_is_outdated_while_its_member_hangs()
    {
        await using var view = await chromium.OpenAsync();
        var leader = await _cluster.LeaderAsync();
        var own = _cluster.Running.First(name => name != leader);
        await view.GoAsync(_cluster.Address(own));
        var page = new OperatorPage(view);

        _cluster.Freeze(own);
        await page.ExpectOutdatedAsync("Disconnected");

        await _cluster.RestoreAsync();
        await page.ExpectLiveAsync(own);
        view.AssertNoFault();
    }

    [LongFact]
    public async Task A_command_without_a_response_is_retried_once_with_the_same_key()
    {
        await using var view = await chromium.OpenAsync();
        await view.GoAsync(_cluster.Address("n1"));
        List<string> keys = [];
        await view.Page.RouteAsync("**/pause", async route =>
        {
            keys.Add(route.Request.Headers["idempotency-key"]);
            if (keys.Count == 1)
            {
                // The command succeeds, but its response is lost.
                await route.FetchAsync();
                await route.AbortAsync();
            }
            else
            {
                await route.ContinueAsync();
            }
        });
        await view.Role(AriaRole.Button, "Pause: dispatcher").ClickAsync();
        await view.Page.GetByLabel("Reason").FillAsync("an answer that is lost");
        await view.Page.Locator("dialog button[value=go]").ClickAsync();

        await Expect(view.Page.Locator("#toasts")).ToContainTextAsync("Pause: done");
        Assert.Equal(2, keys.Count);
        Assert.Single(keys.Distinct());
        await Expect(view.Page.Locator("#audit-list tr", new PageLocatorOptions { HasText = "an answer that is lost" })).ToHaveCountAsync(1);
    }
}
