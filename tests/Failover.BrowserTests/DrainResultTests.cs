using Failover.BrowserTests.Support;
using Failover.Operations;
using Microsoft.Extensions.DependencyInjection;
using static Failover.BrowserTests.Support.SmallCluster;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>The result of a drain is green only if the member leads nothing, because an operator then stops its host.</summary>
public sealed class DrainResultTests(Chromium chromium)
{
    private const string Name = "reports";
    private const string StillLeads = "Drain: done, but n1 still leads reports";

    [Theory]
    [InlineData(PromotionPolicy.OperatorApprovedName, "Do not stop it yet. Its successor will need approval.")]
    [InlineData(PromotionPolicy.AutomaticName, "Do not stop it yet.")]
    public async Task A_leader_without_a_standby_must_not_be_stopped(string policy, string detail)
    {
        chromium.Require();
        await using var cluster = new SmallCluster(failover => failover.AddElection(Name, election => election.Promotion.Policy = policy));
        await cluster.StartAsync([Name]);
        var page = await cluster.OpenAsync(chromium);

        await OpenDrainAsync(page);
        await page.SendAsync();

        await ExpectToastAsync(page, "bad", StillLeads, detail);
        await cluster.View.CheckOnPhoneAsync($"drain-{policy}");
        cluster.View.AssertClean();
    }

    [Fact]
    public async Task A_leader_whose_work_has_not_stopped_must_not_be_stopped()
    {
        chromium.Require();
        var mayStop = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var cluster = new SmallCluster(failover =>
        {
            failover.Services.AddSingleton(mayStop);
            failover.AddElection(Name, election => election.Promotion.Policy = PromotionPolicy.OperatorApprovedName);
            failover.AddLeaderService<SlowToStop>(Name);
        });
        await cluster.StartAsync([Name], "web2");
        try
        {
            var page = await cluster.OpenAsync(chromium);
            await OpenDrainAsync(page);
            await page.SendAsync();

            await ExpectToastAsync(page, "bad", StillLeads, "Do not stop it yet. Its successor will need approval.");
        }
        finally
        {
            mayStop.SetResult();
        }
    }

    [Fact]
    public async Task A_leadership_that_began_while_the_dialog_was_open_is_reported()
    {
        chromium.Require();
        await using var cluster = new SmallCluster(failover => failover.AddElection(Name));
        await cluster.StartAsync([Name], "web2");
        var page = await cluster.OpenAsync(chromium);
        await OpenDrainAsync(page, "web2");

        await cluster.ExecuteAsync(new OperatorCommand.DrainMember("n1", By("ann")));
        await cluster.Members.WaitForLeaderAsync(Name, afterTerm: 1);
        await page.SendAsync();

        await ExpectToastAsync(page, "bad", "Drain: done, but web2 still leads reports", "Do not stop it yet.");
    }

    [Fact]
    public async Task A_drain_that_awaits_a_second_operator_is_not_green()
    {
        chromium.Require();
        await using var cluster = new SmallCluster(failover => failover.AddElection(
            Name, election => (election.Promotion.Policy, election.Promotion.Approvals) = (PromotionPolicy.OperatorApprovedName, 2)));
        await cluster.StartAsync([Name], "web2");
        var page = await cluster.OpenAsync(chromium);

        await OpenDrainAsync(page);
        await page.Dialog.GetByLabel("Also approve the handovers").CheckAsync();
        await page.SendAsync();

        await Expect(page.Toasts.Locator(".toast.bad"))
            .ToContainTextAsync("Drain: your approval is recorded, but n1 still leads reportsDo not stop it yet.");
        await cluster.View.CheckOnPhoneAsync("drain-pending");
    }

    [Fact]
    public async Task The_result_is_green_only_if_the_page_has_read_that_the_member_leads_nothing()
    {
        chromium.Require();
        await using var cluster = new SmallCluster(failover => failover.AddElection(Name));
        await cluster.StartAsync([Name], "web2", "web3");
        var page = await cluster.OpenAsync(chromium);

        await OpenDrainAsync(page, "web3");
        await page.SendAsync();
        await ExpectToastAsync(page, "good", "Drain: done", "web3 is drained.");

        await OpenDrainAsync(page);
        await page.Page.RouteAsync("**/overview/selection?*", route => route.AbortAsync());
        await page.SendAsync();
        await ExpectToastAsync(
            page, "bad", "Drain: done, but the elections of n1 could not be read", "Do not stop it until it leads nothing.");
    }

    private static async Task OpenDrainAsync(OperatorPage page, string member = "n1")
    {
        await page.OpenDialogAsync("drain", member);
        await page.ReasonAsync("a new kernel");
    }

    private static Task ExpectToastAsync(OperatorPage page, string kind, string headline, string detail) =>
        Expect(page.Toasts.Locator($".toast.{kind} :is(strong, p)")).ToHaveTextAsync([headline, detail]);

    private sealed class SlowToStop(TaskCompletionSource mayStop) : LeaderService
    {
        protected override Task ExecuteAsync(Leadership leadership, CancellationToken lost) => mayStop.Task;
    }
}
