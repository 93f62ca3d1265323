using Failover.BrowserTests.Support;
using Failover.Operations;
using Microsoft.Playwright;
using static Failover.BrowserTests.Support.SmallCluster;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>The dry run and the result of a policy edit list the settings that change, and warn if they bypass approval.</summary>
public sealed class PolicyChangeTests(Chromium chromium)
{
    private const string Name = "reports";

    [Fact]
    public async Task A_timeout_that_promotes_is_listed_with_a_warning()
    {
        chromium.Require();
        await using var cluster = Create(approvals: 1, Name);
        await cluster.StartAsync([Name]);
        var page = await cluster.OpenAsync(chromium);

        await page.OpenDialogAsync("policy");
        await page.Dialog.GetByLabel("Request timeout (seconds)").FillAsync("150");
        await page.ChooseAsync("On timeout", "Promote");

        await ReviewAsync(
            cluster,
            page,
            "policy-timeout",
            ["Request timeout: from never to 150s", "On timeout: from escalate to promote"],
            ["This change allows promotions without approval in reports: a request that times out promotes its candidate."]);
        await Expect(page.Audit("policy-set")).ToContainTextAsync("after 150 s a request will promote its candidate: the night shift");

        // The warning does not expire, so it must be possible to dismiss it in a window that is lower than the toast.
        await cluster.View.ShowOnAsync(360, 160, ColorScheme.Light);
        await page.Toasts.GetByLabel("Dismiss").ClickAsync();
        await cluster.View.CheckOnPhoneAsync("policy-audit", fullPage: true);
    }

    [Fact]
    public async Task Fewer_approvals_warn_that_they_may_grant_the_open_request()
    {
        chromium.Require();
        await using var cluster = Create(approvals: 2, Name);
        await cluster.StartAsync([Name], "web2");
        await cluster.ExecuteAsync(new OperatorCommand.DrainMember("n1", By("ann")));
        await Eventually.TrueAsync(() => cluster.Operations.FindElection(Name)!.Request is not null);
        var request = cluster.Operations.FindElection(Name)!.Request!;
        await cluster.ExecuteAsync(new OperatorCommand.Approve(Name, request.Number, request.Revision, null, false, By("ann")));
        var page = await cluster.OpenAsync(chromium);

        await page.OpenDialogAsync("policy");
        await page.Dialog.GetByLabel("Required approvals").FillAsync("1");

        await ReviewAsync(
            cluster,
            page,
            "policy-granted",
            ["Required approvals: from 2 to 1"],
            ["The new policy applies at once to the open request of reports, and may grant it."]);
        await Expect(page.Row(Name)).ToContainTextAsync("web2 leads in term 2");
    }

    [Fact]
    public async Task A_stricter_policy_is_listed_without_a_warning()
    {
        chromium.Require();
        await using var cluster = Create(approvals: 1, Name);
        await cluster.StartAsync([Name]);
        var page = await cluster.OpenAsync(chromium);

        await page.OpenDialogAsync("policy");
        await page.Dialog.GetByLabel("A returning leader requires approval").CheckAsync();

        await ReviewAsync(cluster, page, "policy-stricter", ["A returning leader requires approval: from false to true"], []);
    }

    [Fact]
    public async Task A_bulk_edit_counts_the_elections_of_each_change()
    {
        chromium.Require();
        string[] names = ["billing", "orders", Name];
        await using var cluster = Create(approvals: 1, names);
        await cluster.StartAsync(names, "web2");
        var twoApprovals = new PromotionPolicy(PromotionPolicy.OperatorApprovedName, Approvals: 2);
        await cluster.ExecuteAsync(new OperatorCommand.SetPolicy(Name, twoApprovals, By("ann")));
        await cluster.ExecuteAsync(new OperatorCommand.DrainMember("n1", By("ann")));
        await Eventually.TrueAsync(() => cluster.Operations.Status.Elections.All(election => election.Request is not null));
        var page = await cluster.OpenAsync(chromium);

        await page.Selection.Locator(".commands").ClickAsync();
        await page.ChooseCommandAsync("policy", "Set the policy of 3 elections");
        await page.Dialog.GetByLabel("A planned stop or a drain hands over without approval").CheckAsync();

        await ReviewAsync(
            cluster,
            page,
            "policy-bulk",
            [
                "Required approvals: from 2 to 1 (1 election)",
                "A planned stop or a drain hands over without approval: from false to true (3 elections)",
            ],
            [
                "This change allows promotions without approval in 3 elections: a planned stop or a drain hands over automatically.",
                "The new policy applies at once to the open requests of 3 elections, and may grant them.",
            ]);
        await Expect(page.Total("elections")).ToContainTextAsync("3 of 3");
    }

    private static SmallCluster Create(int approvals, params string[] names) => new(failover =>
    {
        foreach (var name in names)
        {
            failover.AddElection(
                name,
                election => (election.Promotion.Policy, election.Promotion.Approvals) = (PromotionPolicy.OperatorApprovedName, approvals));
        }
    });

    /// <summary>Performs the dry run and then the command, and expects the same changes and warnings from both.</summary>
    private static async Task ReviewAsync(SmallCluster cluster, OperatorPage page, string picture, string[] changes, string[] warnings)
    {
        await page.ReasonAsync("the night shift");
        await cluster.View.ShowOnAsync(360, 800, ColorScheme.Light);
        await page.Dialog.Locator("button[value=try]").ClickAsync();
        await ExpectInAsync(page.Response);
        await Expect(page.Response).ToBeInViewportAsync(new LocatorAssertionsToBeInViewportOptions { Ratio = 0.99f });
        await cluster.View.CheckOnPhoneAsync($"{picture}-dry-run");

        await page.SendAsync();
        await ExpectInAsync(page.Toasts);
        await cluster.View.CheckOnPhoneAsync($"{picture}-result");
        cluster.View.AssertClean();

        async Task ExpectInAsync(ILocator place)
        {
            await Expect(place.Locator("li")).ToHaveTextAsync(changes);
            await Expect(place.Locator(".caution")).ToHaveTextAsync(warnings);
        }
    }
}
