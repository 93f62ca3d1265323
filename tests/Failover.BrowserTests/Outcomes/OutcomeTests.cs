using Failover.BrowserTests.Support;
using Failover.Operations;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using static Failover.BrowserTests.Support.SmallCluster;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests.Outcomes;

/// <summary>The wording of outcomes, and the endings that concern only some commands.</summary>
public sealed class OutcomeTests(Chromium chromium)
{
    private const string Unknown = "The outcome is unknown. The command may have been executed; check the audit trail before you retry.";

    private static readonly string[] Names = ["job-1", "job-2", "job-3", "job-4", "job-5", "job-6"];

    [Fact]
    public async Task A_timeout_stays_unknown_after_a_503_and_after_a_second_submission()
    {
        chromium.Require();
        await using var cluster = new SmallCluster(failover => failover.AddElection("mail"));
        await cluster.StartAsync(["mail"], "web2");
        var page = await cluster.OpenAsync(chromium);
        await page.Page.RouteAsync("**/hand-over", FaultyConnection.FailAsUnavailableAsync, new() { Times = 1 });
        await page.Page.RouteAsync("**/hand-over", TimeOutAsync, new() { Times = 1 });
        await page.OpenDialogAsync("hand-over");

        await page.SendAsync();

        await Expect(page.Response).ToHaveTextAsync(
            $"{Unknown} No response within 10 s. The retry failed. No coordinator with a majority could be reached.");
        Assert.Equal("web2", cluster.Operations.FindElection("mail")!.Leader?.Member);
        await cluster.View.CheckOnPhoneAsync("outcome-unknown");

        // The cluster rejects this one, because the first has ended the term.
        await page.SubmitRejectedAsync("An earlier attempt may have had an effect.", Unknown);
        await Expect(page.Response).Not.ToContainTextAsync("Nothing was done");
        cluster.View.AssertNoFault();

        static async Task TimeOutAsync(IRoute route)
        {
            await route.FetchAsync();
            await FaultyConnection.FailAsync(route, 504, "Unknown", "no response within 10 s");
        }
    }

    [Fact]
    public async Task A_handover_that_fails_after_the_release_is_not_reported_as_having_done_nothing()
    {
        chromium.Require();
        var mayStop = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var cluster = new SmallCluster(failover =>
        {
            failover.Services.AddSingleton(mayStop);
            failover.AddElection("mail").AddLeaderService<SlowToStop>("mail");
        });
        await cluster.StartAsync(["mail"], "web2");
        var page = await cluster.OpenAsync(chromium);
        await page.OpenDialogAsync("hand-over");

        await page.SendAsync();
        await cluster.Members.WaitUntilAsync(
            () => cluster.Operations.FindElection("mail")!.HandOver is not null, () => "the handover has not begun");
        await cluster.ExecuteAsync(new OperatorCommand.PauseElection("mail", null, By("bob")));
        mayStop.SetResult();

        await Expect(page.Response.Locator("strong")).ToHaveTextAsync("The command did not end as planned, but may be partly done.");
        Assert.Null(cluster.Operations.FindElection("mail")!.Leader);
        await cluster.View.CheckOnPhoneAsync("outcome-unfinished");
    }

    [Fact]
    public async Task A_drill_that_is_rejected_before_it_begins_has_done_nothing()
    {
        chromium.Require();
        await using var cluster = new SmallCluster(failover => failover.AddElection("mail"));
        await cluster.StartAsync(["mail"], "web2");
        var page = await cluster.OpenAsync(chromium);
        await page.OpenDialogAsync("drill");
        await cluster.ExecuteAsync(new OperatorCommand.HandOverLeadership("mail", null, By("bob")));

        await page.SendAsync();

        await Expect(page.Response).ToContainTextAsync("The state has changed since it was displayed. Nothing was done.");
        Assert.Equal(2, cluster.Operations.FindElection("mail")!.Term);
    }

    [Fact]
    public async Task A_balance_that_has_done_nothing_still_shows_its_plan()
    {
        chromium.Require();
        await using var cluster = await StartAsync(PromotionPolicy.AutomaticName);
        var page = await cluster.OpenAsync(chromium);
        await OpenBulkAsync(page, "balance", "Balance 6 elections");
        var plan = page.Dialog.GetByText("4 elections would be handed over");
        await Expect(plan).ToBeVisibleAsync();
        await page.Page.RouteAsync("**/balance", FaultyConnection.FailAsUnavailableAsync);

        await page.SendAsync();

        await Expect(page.Response).ToContainTextAsync("Nothing was done.");
        await Expect(plan).ToBeVisibleAsync();
    }

    [Fact]
    public async Task A_bulk_resignation_reports_its_vacancies()
    {
        chromium.Require();
        await using var cluster = await StartAsync(PromotionPolicy.OperatorApprovedName);
        var page = await cluster.OpenAsync(chromium);
        await OpenBulkAsync(page, "resign", "Resign the leadership of 6 elections");

        await page.SubmitBulkAsync("6 of 6 elections released");

        await Expect(page.Toasts.Locator(".toast.bad strong")).ToHaveTextAsync("6 of 6 elections released, but 6 elections have no leader");
        await Expect(page.Toasts.GetByText("Show the requests")).ToBeVisibleAsync();
        await cluster.View.CheckOnPhoneAsync("outcome-vacancies");
        cluster.View.AssertClean();
    }

    [Fact]
    public async Task A_bulk_command_keeps_its_count_when_it_is_submitted_again()
    {
        chromium.Require();
        await using var cluster = await StartAsync(PromotionPolicy.AutomaticName);
        var page = await cluster.OpenAsync(chromium);
        await OpenBulkAsync(page, "pause", "Pause 6 elections");
        await page.Page.RouteAsync("**/bulk/pause", new FaultyConnection(Ending.LaterBatchFails).HandleAsync);
        await page.SubmitRejectedAsync("5 of 6 elections paused.", "1 failed.");

        await page.SubmitRejectedAsync("No coordinator with a majority could be reached.", "5 of 6 elections paused.");
        await cluster.View.CheckOnPhoneAsync("outcome-partly");

        await page.Page.UnrouteAllAsync();
        await page.Page.RouteAsync("**/bulk/pause", new FaultyConnection(Ending.LostThenConflict).HandleAsync);
        await page.SubmitRejectedAsync("At least 5 elections paused.", "The outcome for the others is unknown");
        await Expect(page.Dialog.Locator(".result").First).ToHaveTextAsync("Unknown. An earlier attempt may have done it.");
        Assert.All(cluster.Operations.Status.Elections, election => Assert.NotNull(election.Pause));
        await cluster.View.CheckOnPhoneAsync("outcome-at-least");
        cluster.View.AssertNoFault();
    }

    [Fact]
    public async Task A_balance_whose_plan_has_changed_asks_for_a_dry_run_and_shows_only_the_current_plan()
    {
        chromium.Require();
        const string OldPlan = "4 elections would be handed over";
        await using var cluster = await StartAsync(PromotionPolicy.OperatorApprovedName);
        var page = await cluster.OpenAsync(chromium);
        await OpenBulkAsync(page, "balance", "Balance 6 elections");
        await page.Dialog.GetByLabel("Also approve the handovers").CheckAsync();
        await Expect(page.Dialog.GetByText(OldPlan)).ToBeVisibleAsync();
        await cluster.ExecuteAsync(new OperatorCommand.DrainMember("web3", By("bob")));

        await page.SendAsync();

        await Expect(page.Response).ToContainTextAsync("Repeat the dry run to review the current plan.");
        await Expect(page.Response).ToContainTextAsync("Nothing was done.");
        await Expect(page.Dialog.GetByText(OldPlan)).ToBeHiddenAsync();
        Assert.All(cluster.Operations.Status.Elections, election => Assert.Equal("n1", election.Leader?.Member));
        await cluster.View.CheckOnPhoneAsync("balance-changed");

        await page.DryRunAsync("3 elections would be handed over: 3 to web2.");
        await Expect(page.Dialog.GetByText(OldPlan)).ToBeHiddenAsync();
        await cluster.View.CheckOnPhoneAsync("balance-current");
        await page.SubmitAsync("Balance", "3 elections handed over.");
        cluster.View.AssertClean();
    }

    [Fact]
    public async Task A_balance_that_skips_chosen_leaders_names_the_option_that_moves_them()
    {
        chromium.Require();
        await using var cluster = await StartAsync(PromotionPolicy.AutomaticName);
        var page = await cluster.OpenAsync(chromium);
        await OpenBulkAsync(page, "hand-over", "Hand over 6 elections");
        await page.ChooseAsync("Successor", "web2");
        await page.SubmitBulkAsync("6 of 6 elections handed over");
        await OpenBulkAsync(page, "balance", "Balance 6 elections");

        await page.SubmitAsync("Balance", "Skipped 6 elections");

        await Expect(page.Toasts).ToContainTextAsync("run 'failover balance' with --include-chosen.");
        await cluster.View.CheckOnPhoneAsync("balance-chosen");
        cluster.View.AssertClean();
    }

    [Fact]
    public async Task A_dialog_shows_the_current_state_of_checked_rows_that_the_filter_hides()
    {
        chromium.Require();
        await using var cluster = await StartAsync(PromotionPolicy.OperatorApprovedName);
        await Task.WhenAll(Names.Select(name => cluster.ExecuteAsync(new OperatorCommand.ResignLeader(name, By("bob")))));
        await cluster.Members.WaitUntilAsync(
            () => cluster.Operations.Status.Elections.All(one => one.Request is not null), () => "a request is missing");
        var page = await cluster.OpenAsync(chromium);
        await page.Page.Locator("#election-states [data-name=awaiting-approval]").ClickAsync();
        foreach (var name in Names[..3])
        {
            await page.Page.GetByLabel($"Select {name}").CheckAsync();
        }

        foreach (var name in Names[..3])
        {
            var request = cluster.Operations.FindElection(name)!.Request!;
            await cluster.ExecuteAsync(new OperatorCommand.Approve(name, request.Number, request.Revision, "web2", false, By("bob")));
        }

        await Expect(page.Rows).ToHaveCountAsync(3);
        await page.Selection.Locator(".commands").ClickAsync();

        await Expect(page.Dialog.Locator("[data-verb=approve]")).ToBeDisabledAsync();
        await page.ChooseCommandAsync("pause", "Pause 3 elections");
        await Expect(page.Dialog.Locator("tbody td:not(.result)")).ToHaveTextAsync(Enumerable.Repeat("web2 leads in term 2", 3));
        await cluster.View.CheckOnPhoneAsync("selection-current");
        cluster.View.AssertClean();
    }

    private static async Task<SmallCluster> StartAsync(string policy)
    {
        var cluster = new SmallCluster(failover =>
            Array.ForEach(Names, name => failover.AddElection(name, options => options.Promotion.Policy = policy)));
        await cluster.StartAsync(Names, "web2", "web3");
        return cluster;
    }

    private static async Task OpenBulkAsync(OperatorPage page, string verb, string title)
    {
        await page.Selection.Locator(".commands").ClickAsync();
        await page.ChooseCommandAsync(verb, title);
        await page.ReasonAsync("maintenance");
    }

    private sealed class SlowToStop(TaskCompletionSource mayStop) : LeaderService
    {
        protected override Task ExecuteAsync(Leadership leadership, CancellationToken lost) => mayStop.Task;
    }
}
