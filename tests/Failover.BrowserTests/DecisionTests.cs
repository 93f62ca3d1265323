using System.Text.RegularExpressions;
using Failover.BrowserTests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>Tests operator decisions on promotion requests: rejections, late approvals and concurrent approvals.</summary>
[Collection<ApprovedCluster>]
public sealed class DecisionTests(Chromium chromium, ApprovedCluster shared) : IAsyncLifetime
{
    private Cluster _cluster = null!;
    private string[] _candidates = [];
    private long _request;

    /// <summary>The term of the next leader.</summary>
    private long _term;

    public async ValueTask InitializeAsync()
    {
        chromium.Require();
        _cluster = await shared.ReadyAsync();

        // The leader keeps running, but is not a candidate while it is drained.
        var leader = await _cluster.LeaderAsync();
        _term = await _cluster.TermAsync() + 1;
        _candidates = [.. _cluster.Running.Where(name => name != leader)];
        await _cluster.ActAsync(leader, $"members/{leader}/drain", new { reason = "a request, please" });
        _request = await _cluster.RequestAsync(leader);
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [LongFact]
    public async Task A_rejected_candidate_is_not_proposed_again_and_the_next_one_is()
    {
        await using var view = await OpenAsync(_candidates[0]);
        var page = new OperatorPage(view);
        var first = await ProposedAsync(page);
        await page.OpenDialogAsync("reject");
        await Expect(page.Dialog).ToContainTextAsync($"{first} is not proposed again during this vacancy, unless it restarts.");
        await page.ReasonAsync("its battery is old");
        await page.SubmitAsync("Reject", $"{first} is not proposed again during this vacancy");

        var second = Assert.Single(_candidates, name => name != first);
        await Expect(page.Request.GetByRole(AriaRole.Button, new LocatorGetByRoleOptions { Name = $"Approve {second}" })).ToBeVisibleAsync();
        await Expect(page.Election).ToContainTextAsync(
            "is not proposed again unless it restarts: rejected by anonymous: its battery is old.");
        await Expect(page.Audit("request-rejected", $"request {_request}")).ToContainTextAsync(new Regex("anonymous · [^;]+; its battery is old$"));
        await page.OpenDialogAsync("approve");
        await page.SubmitAsync("Approve", $"{second} leads in term {_term}");
        Assert.Equal(second, await _cluster.LeaderAsync());
        await Expect(page.Audit("request-approved", $"request {_request + 1}")).ToContainTextAsync("anonymous");
        view.AssertClean();
    }

    [Fact]
    public async Task Approving_a_revised_request_requires_another_review()
    {
        await using var view = await OpenAsync(_candidates[0]);
        var page = new OperatorPage(view);
        var first = await ProposedAsync(page);
        var second = Assert.Single(_candidates, name => name != first);
        await page.OpenDialogAsync("approve");
        var revision = Regex.Match(await page.Dialog.InnerTextAsync(), $@"Request {_request}, revision (\d+)\.").Groups[1].Value;

        await _cluster.ActAsync(second, $"members/{first}/drain", new { reason = "its disk is worn" });

        await Expect(page.Warning).ToContainTextAsync(new Regex(@"^The request has changed: it is now at revision \d+\. Close this dialog and review it\.$"));
        await page.SubmitRejectedAsync(
            "The state has changed since it was displayed. Nothing was done. Review it, then try again.",
            $", not {revision}; review its evidence again.");
        await Expect(page.Audit("approve-refused", $"request {_request}")).ToContainTextAsync("anonymous");
        await Expect(page.Election).ToContainTextAsync("Awaiting approval");
        await page.Dialog.Locator("[data-close]").ClickAsync();

        await page.OpenDialogAsync("approve");
        await page.SubmitAsync("Approve", $"{second} leads in term {_term}");
        await Expect(page.Election).ToContainTextAsync($"{second} leads");
    }

    [LongFact]
    public async Task One_of_two_concurrent_approvals_wins_and_the_other_shows_the_leader()
    {
        await using var one = await OpenAsync(_candidates[0]);
        await using var other = await OpenAsync(_candidates[1]);
        OperatorPage[] pages = [new(one), new(other)];
        int[] done = [];
        for (var tries = 0; tries < 10 && done.Sum() == 0; tries++)
        {
            done = await ApproveAtOnceAsync(pages);
        }

        Assert.Equal(1, done.Sum());
        var leader = _candidates[Array.IndexOf(done, 1)];
        var late = pages[Array.IndexOf(done, 0)];
        Assert.Equal(leader, await _cluster.LeaderAsync());
        await Expect(late.Response).ToContainTextAsync(OperatorPage.DoesNotFit);
        await Expect(late.Response).ToContainTextAsync($"dispatcher is now: {leader} leads in term {_term}.");
        await Expect(late.Audit("request-approved", $"request {_request}")).ToHaveCountAsync(1);
        await Expect(late.Audit("promoted", $"term {_term}")).ToHaveCountAsync(1);
    }

    /// <summary>
    /// Approves a different candidate on each page at once, and reports whose approval came first. None succeeds if the request has
    /// just been revised, which can happen on a busy machine.
    /// </summary>
    private async Task<int[]> ApproveAtOnceAsync(OperatorPage[] pages)
    {
        for (var i = 0; i < pages.Length; i++)
        {
            await Expect(pages[i].Request).ToBeVisibleAsync();
            await pages[i].OpenDialogAsync("approve");
            await pages[i].ChooseAsync("Candidate", _candidates[i]);
        }

        await Task.WhenAll(pages.Select(page => page.SendAsync()));
        foreach (var page in pages)
        {
            await Expect(page.Toasts.Locator(".toast.good").Or(page.Dialog.Locator(".answer.bad"))).ToBeVisibleAsync();
        }

        var done = await Task.WhenAll(pages.Select(page => page.Toasts.Locator(".toast.good").CountAsync()));
        if (done.Sum() == 0)
        {
            foreach (var page in pages)
            {
                await Expect(page.Response).ToContainTextAsync("The state has changed since it was displayed.");
                await page.Dialog.Locator("[data-close]").ClickAsync();
            }
        }

        return done;
    }

    private static async Task<string> ProposedAsync(OperatorPage page)
    {
        var button = await page.Request.Locator("button[data-act=approve]").InnerTextAsync();
        return button.Split(' ')[1];
    }

    private async Task<WatchedPage> OpenAsync(string member)
    {
        var view = await chromium.OpenAsync();
        await view.GoAsync(_cluster.Address(member));
        return view;
    }
}
