using Failover.BrowserTests.Support;
using Failover.Operations;
using static Failover.BrowserTests.Support.SmallCluster;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>A drained leader keeps its elections only while it has no standby, so undraining another member can stop its work.</summary>
public sealed class UndrainTests(Chromium chromium)
{
    private const string Name = "reports";
    private const string Vacancy = "Undrain: done, but reports has no leader";

    [Fact]
    public async Task The_dialog_warns_of_the_release_and_the_result_reports_the_vacancy()
    {
        chromium.Require();
        await using var cluster = Create(PromotionPolicy.OperatorApprovedName);
        var page = await OpenAsync(cluster, drained: ["web2", "n1"]);

        await page.OpenDialogAsync("undrain", "web2");
        await Expect(page.Dialog.Locator(".caution")).ToHaveTextAsync(
            "n1 is drained, and will now release reports. Its successor will need approval. To keep n1 as the leader, undrain it first.");
        await cluster.View.CheckOnPhoneAsync("undrain-dialog");
        await page.SendAsync();

        await Expect(page.Toasts.Locator(".toast.bad strong")).ToHaveTextAsync(Vacancy);
        await Expect(page.Toasts.Locator("[data-act=approve]")).ToHaveTextAsync("Approve a leader for reports");
        await cluster.View.CheckOnPhoneAsync("undrain-result");
        cluster.View.AssertClean();
    }

    [Fact]
    public async Task A_leader_that_was_drained_while_the_dialog_was_open_is_reported()
    {
        chromium.Require();
        await using var cluster = Create(PromotionPolicy.OperatorApprovedName);
        var page = await OpenAsync(cluster, drained: ["web2"]);
        await page.OpenDialogAsync("undrain", "web2");

        await cluster.ExecuteAsync(new OperatorCommand.DrainMember("n1", By("ann")));
        await Expect(page.Member("n1")).ToContainTextAsync("Drained");
        await page.SendAsync();

        await Expect(page.Toasts.Locator(".toast.bad strong")).ToHaveTextAsync(Vacancy);
    }

    [Fact]
    public async Task The_result_is_green_if_a_successor_has_taken_over()
    {
        chromium.Require();
        await using var cluster = Create(PromotionPolicy.AutomaticName);
        var page = await OpenAsync(cluster, drained: ["web2", "n1"]);

        await page.OpenDialogAsync("undrain", "web2");
        await Expect(page.Dialog.Locator(".caution"))
            .ToHaveTextAsync("n1 is drained, and will now release reports. To keep n1 as the leader, undrain it first.");
        await page.SendAsync();

        await Expect(page.Toasts.Locator(".toast.good strong")).ToHaveTextAsync("Undrain: done");
        await Expect(page.Row(Name)).ToContainTextAsync("web2 leads in term 2");
    }

    [Fact]
    public async Task Undraining_the_leader_first_releases_nothing()
    {
        chromium.Require();
        await using var cluster = Create(PromotionPolicy.OperatorApprovedName);
        var page = await OpenAsync(cluster, drained: ["web2", "n1"]);

        foreach (var member in (string[])["n1", "web2"])
        {
            await page.OpenDialogAsync("undrain", member);
            await Expect(page.Dialog.Locator(".caution")).ToHaveCountAsync(0);
            await page.SubmitAsync("Undrain", $"{member} may lead again");
        }

        await Expect(page.Toasts.Locator(".toast.bad")).ToHaveCountAsync(0);
        await Expect(page.Row(Name)).ToContainTextAsync("n1 leads in term 1");
    }

    private static SmallCluster Create(string policy) =>
        new(failover => failover.AddElection(Name, election => election.Promotion.Policy = policy));

    private async Task<OperatorPage> OpenAsync(SmallCluster cluster, string[] drained)
    {
        await cluster.StartAsync([Name], "web2");
        foreach (var member in drained)
        {
            await cluster.ExecuteAsync(new OperatorCommand.DrainMember(member, By("ann")));
        }

        return await cluster.OpenAsync(chromium);
    }
}
