using Failover.BrowserTests.Support;
using Failover.Operations;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>The result of a command or a dry run is shown only for as long as it is true.</summary>
public sealed class ResultTests(Chromium chromium)
{
    [Theory]
    [InlineData(3, "")]
    [InlineData(2, "Still without a leader until another operator approves: 1.")]
    public async Task A_bulk_approval_counts_the_approvals_given_while_its_dialog_was_open(int approvedMeanwhile, string note)
    {
        chromium.Require();
        await using var fleet = new Fleet(applications: 3, elections: 3, billing: 3);
        await fleet.StartAsync();
        await fleet.ExecuteAsync((election, by) =>
            new OperatorCommand.SetPolicy(election.Name, election.Policy with { Approvals = 2 }, by));
        await fleet.OpenRequestsAsync();
        await using var view = await chromium.OpenAsync();
        await view.GoAsync(fleet.Address);
        var page = new OperatorPage(view);
        await page.Vacancies.Locator("button").ClickAsync();
        await Expect(page.Dialog.Locator("tbody tr").First).ToContainTextAsync("0 of 2 approvals");

        await fleet.ExecuteAsync(
            (election, by) => new OperatorCommand.Approve(
                election.Name, election.Request!.Number, election.Request.Revision, null, false, by),
            approvedMeanwhile);
        await page.SubmitBulkAsync("3 of 3 requests approved");

        Assert.Equal($"3 of 3 requests approved{note}×", await page.Toasts.TextContentAsync());
        await Expect(page.Total("elections")).ToContainTextAsync($"{approvedMeanwhile} of 3");
        view.AssertClean();
    }

    [Fact]
    public async Task The_toast_about_a_vacancy_expires_and_that_of_a_failed_command_stays()
    {
        chromium.Require();
        await using var fleet = new Fleet(applications: 3, elections: 1, billing: 1);
        await fleet.StartAsync();
        await using var view = await chromium.OpenAsync();
        await view.Page.Clock.InstallAsync();
        await view.GoAsync(fleet.Address);
        var page = new OperatorPage(view);
        var problems = page.Toasts.Locator(".toast.bad");

        // A failure becomes a toast only if its dialog has been closed.
        await page.OpenDialogAsync("pause");
        await page.ReasonAsync("maintenance");
        var pause = await SendAndHoldAsync(view.Page, "**/pause", page.SendAsync);
        await view.Page.Keyboard.PressAsync("Escape");
        await Expect(page.Dialog).ToBeHiddenAsync();
        await pause.FulfillAsync(new() { Status = 500 });
        await Expect(problems).ToContainTextAsync("Pause: The outcome is unknown.");

        await page.OpenDialogAsync("resign");
        await page.ReasonAsync("it is slow");
        await page.SubmitAsync("Resign", "billing-01 has no leader");
        await page.Row("billing-01").Locator(".summary [data-act=approve]").ClickAsync();
        await page.SubmitAsync("Approve", "leads in term 2");
        await view.Page.Clock.FastForwardAsync(OperatorPage.ToastMs);

        await Expect(problems).ToHaveCountAsync(1);
        await Expect(problems).ToContainTextAsync("Pause: The outcome is unknown.");
        view.AssertNoFault();
    }

    [Theory]
    [InlineData("tbody.election [data-act=hand-over]", null)]
    [InlineData("#selection .commands", "Hand over 2 elections")]
    public async Task Changing_a_field_other_than_the_reason_clears_the_dry_run(string button, string? bulkTitle)
    {
        chromium.Require();
        await using var fleet = new Fleet(applications: 3, elections: 2, billing: 2);
        await fleet.StartAsync();
        await using var view = await chromium.OpenAsync();
        await view.GoAsync(fleet.Address);
        var page = new OperatorPage(view);
        await page.Row("billing-01").Locator(".disclosure").ClickAsync();
        await view.Page.Locator(button).ClickAsync();
        await (bulkTitle is null ? Task.CompletedTask : page.ChooseCommandAsync("hand-over", bulkTitle));
        await page.ChooseAsync("Successor", "app-02");

        // A change during the request would leave a result for the old value.
        var dryRun = await SendAndHoldAsync(view.Page, "**/hand-over", () => page.Dialog.Locator("button[value=try]").ClickAsync());
        await Expect(page.Dialog.GetByLabel("Successor")).ToBeDisabledAsync();
        await dryRun.ContinueAsync();
        await Expect(page.Response).ToContainTextAsync("Nothing was changed.");

        await page.ReasonAsync("a new kernel");
        await Expect(page.Response).ToContainTextAsync("Nothing was changed.");

        await page.ChooseAsync("Successor", "app-03");
        await Expect(page.Response).ToBeEmptyAsync();
        await Expect(page.Dialog.Locator(".result:not(:empty)")).ToHaveCountAsync(0);

        // The result of a real attempt stays, because the command may have been executed.
        await (await SendAndHoldAsync(view.Page, "**/hand-over", page.SendAsync)).FulfillAsync(new() { Status = 500 });
        await Expect(page.Response).ToContainTextAsync("The outcome is unknown.");
        await page.ChooseAsync("Successor", "app-02");
        await Expect(page.Response).ToContainTextAsync("The outcome is unknown.");
        view.AssertNoFault();
    }

    /// <summary>Returns the request that an action sends, which has no response until the test provides one.</summary>
    private static async Task<IRoute> SendAndHoldAsync(IPage page, string url, Func<Task> send)
    {
        var held = new TaskCompletionSource<IRoute>(TaskCreationOptions.RunContinuationsAsynchronously);
        await page.RouteAsync(url, held.SetResult, new() { Times = 1 });
        await send();
        return await held.Task.SoonAsync();
    }
}
