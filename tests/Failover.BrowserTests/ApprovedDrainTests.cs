using Failover.BrowserTests.Support;
using Failover.Operations;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>The drain dialog reports an approved drain as done only if another member has taken over.</summary>
public sealed class ApprovedDrainTests(Chromium chromium)
{
    private const string Election = "billing-01";

    [CiFact]
    public async Task The_dialog_reports_a_missing_standby_and_a_vacancy_as_failures()
    {
        chromium.Require();
        await using var fleet = new Fleet(applications: 3, elections: 1, billing: 1);
        await fleet.StartAsync();
        await ExecuteAsync(new OperatorCommand.DrainMember("app-02", Note()));
        await ExecuteAsync(new OperatorCommand.DrainMember("app-03", Note()));
        await using var view = await chromium.OpenAsync();
        await view.GoAsync(fleet.Address);
        var page = new OperatorPage(view);

        await DrainAsync($"app-01 is not drained, because no other member can take over {Election}.");

        await ExecuteAsync(new OperatorCommand.UndrainMember("app-02", Note()));
        await ExecuteAsync(new OperatorCommand.ResignLeader(Election, Note()));
        await Expect(page.Request).ToBeVisibleAsync();

        await DrainAsync($"app-01 is drained, but that leaves 1 election without a leader: {Election}.");
        await Expect(page.Toasts.Locator(".toast.good")).ToHaveCountAsync(0);

        async Task DrainAsync(string failure)
        {
            await page.OpenDialogAsync("drain", Fleet.BillingLeader);
            await page.Dialog.GetByLabel("Also approve the handovers").CheckAsync();
            await page.ReasonAsync("a new kernel");
            for (var press = 1; press <= 2; press++)
            {
                await page.SendAsync();
                await Expect(page.Response).ToContainTextAsync(failure);
                await Expect(page.Response.Locator("strong"))
                    .ToHaveTextAsync("The drain did not complete, but may be partly done. Do not stop the member yet.");
            }

            await page.Dialog.Locator("[data-close]").ClickAsync();
        }

        async Task ExecuteAsync(OperatorCommand command) =>
            Assert.True((await fleet.Operations.ExecuteAsync(command, TestContext.Current.CancellationToken)).Done);
    }

    private static OperatorNote Note() => new("ann", "maintenance", Guid.NewGuid().ToString("N"));
}
