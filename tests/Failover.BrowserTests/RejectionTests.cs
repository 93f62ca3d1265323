using Failover.BrowserTests.Support;
using Failover.Operations;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>The dashboard leads to a leader after every candidate has been rejected.</summary>
public sealed class RejectionTests(Chromium chromium) : IAsyncLifetime
{
    private const string Name = "billing-01";

    private readonly Fleet _fleet = new(applications: 3, elections: 1, billing: 1);

    private ElectionStatus Election => _fleet.Operations.FindElection(Name)!;

    public async ValueTask InitializeAsync()
    {
        chromium.Require();
        await _fleet.StartAsync();
    }

    public ValueTask DisposeAsync() => _fleet.DisposeAsync();

    [Fact]
    public async Task A_rejected_promotion_is_followed_by_the_override_and_the_earlier_policy()
    {
        var policy = Election.Policy with { Approvals = 2 };
        await ExecuteAsync(new OperatorCommand.SetPolicy(Name, policy, By("root")));
        await _fleet.OpenRequestsAsync();
        await RejectAsync();
        await using var view = await OpenAsync();
        var page = new OperatorPage(view);

        await page.OpenDialogAsync("reject");
        await Expect(page.Warning).ToContainTextAsync("until a candidate starts or restarts, because one operator cannot promote");
        await page.ReasonAsync("wait for app-01");
        await page.SubmitAsync("Reject", "is not proposed again");
        await Expect(view.Page.Locator(".no-request .advice")).ToContainTextAsync("Restart a candidate to get a new request.");

        await page.OpenDialogAsync("promote");
        await Expect(page.Warning).ToContainTextAsync("the cluster will reject a promotion by one operator");
        await page.ChooseAsync("Candidate", "app-03");
        await page.ReasonAsync("app-01 is lost");
        await page.SubmitRejectedAsync(OperatorPage.DoesNotFit, "override the second operator, which is audited");
        await Expect(page.Response.Locator("li").Last).ToHaveTextAsync("In Edit policy, restore the 2 required approvals.");
        Assert.Empty(await PageCheck.ProblemsAsync(view.Page));
        await view.Page.Keyboard.PressAsync("Escape");

        await SetApprovalsAsync(page, 1);
        await Expect(view.Page.Locator(".no-request .advice"))
            .ToHaveTextAsync("To choose a candidate, click Promote. Explain shows the ranking.");
        await page.OpenDialogAsync("promote");
        await Expect(page.Dialog.Locator("[name=candidate]")).ToHaveValueAsync("");
        await page.ChooseAsync("Candidate", "app-03");
        await page.ReasonAsync("app-01 is lost");
        await page.SubmitAsync("Promote", "app-03 leads in term 2");
        await SetApprovalsAsync(page, 2);

        Assert.Equal(policy, Election.Policy);
        view.AssertNoFault();
    }

    [Fact]
    public async Task A_rejected_standby_is_offered_after_the_proposed_one_has_crashed()
    {
        await _fleet.OpenRequestsAsync();
        var rejected = await RejectAsync();
        await _fleet.CrashAsync(Election.Request!.Candidate!.Value.Member);
        await using var view = await OpenAsync();
        var page = new OperatorPage(view);

        await Expect(page.Request).ToContainTextAsync("Only rejected or timed-out candidates remain.");
        await Expect(page.Request).ToContainTextAsync($"{rejected}: rejected by alice: <b>slow</b>");
        await Expect(page.Request.Locator(".advice")).ToHaveTextAsync("To choose a rejected candidate, click Approve and select it.");
        await Expect(page.Row(Name).Locator(".state-badge")).ToHaveTextAsync("None proposed");
        await page.OpenDialogAsync("approve");
        await page.SubmitAsync("Approve", $"{rejected} leads in term 2");
        view.AssertClean();
    }

    [Fact]
    public async Task A_leader_that_an_operator_removed_may_still_write()
    {
        await ExecuteAsync(new OperatorCommand.ResignLeader(Name, By("alice")));
        await using var view = await OpenAsync();

        var answer = new OperatorPage(view).Request.Locator("dt:text('Can it still act?') + dd");
        await Expect(answer).ToHaveTextAsync("Its leadership has ended, but a late write is possible");
        Assert.Null(await answer.GetAttributeAsync("class"));
    }

    private static OperatorNote By(string actor) => new(actor, "<b>slow</b>", Guid.NewGuid().ToString("N"), "token");

    private static async Task SetApprovalsAsync(OperatorPage page, int approvals)
    {
        await page.OpenDialogAsync("policy");
        await page.Dialog.GetByLabel("Required approvals").FillAsync($"{approvals}");
        await page.ReasonAsync("app-01 is lost");
        await page.SubmitAsync("Set policy", $"({approvals} approval");
    }

    private async Task<WatchedPage> OpenAsync()
    {
        var view = await chromium.OpenAsync();
        await view.GoAsync(_fleet.Address);
        return view;
    }

    /// <summary>Rejects the proposed candidate, waits for the request that proposes the other, and returns the rejected one.</summary>
    private async Task<string> RejectAsync()
    {
        var request = Election.Request!;
        await ExecuteAsync(new OperatorCommand.Reject(Name, request.Number, request.Revision, By("alice")));
        await _fleet.WaitUntilAsync(status => status.Elections[0].Request?.Number > request.Number);
        return request.Candidate!.Value.Member;
    }

    private async Task ExecuteAsync(OperatorCommand command)
    {
        var result = await _fleet.Operations.ExecuteAsync(command, TestContext.Current.CancellationToken);
        Assert.True(result.Done, result.Message);
    }
}
