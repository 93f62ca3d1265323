using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Failover.BrowserTests.Support;
using Failover.Operations;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>Tests the line that explains many vacancies, and the commands on many elections.</summary>
public sealed class BulkTests(Chromium chromium)
{
    [Fact]
    public async Task A_crash_is_one_line_whose_button_approves_every_request()
    {
        chromium.Require();
        await using var fleet = new Fleet(applications: 3, elections: 400, billing: 400);
        await fleet.StartAsync();
        await fleet.OpenRequestsAsync();
        await using var view = await chromium.OpenAsync();
        await view.GoAsync(fleet.Address);
        var page = new OperatorPage(view);

        await Expect(page.Vacancies.Locator("strong")).ToHaveTextAsync("app-01 crashed; 400 elections await approval");
        await Expect(page.Rows.First.Locator(".leader")).ToHaveTextAsync("app-01 crashed");
        await Expect(page.Total("members")).ToHaveTextAsync("Members up 5 of 6 app-01 is down");
        await Expect(page.Member(Fleet.BillingLeader)).ToContainTextAsync("Down");
        foreach (var (width, height, scheme) in new[] { (1280, 800, ColorScheme.Light), (360, 740, ColorScheme.Dark) })
        {
            await view.ShowOnAsync(width, height, scheme);
            await Expect(page.Vacancies.Locator("button")).ToBeInViewportAsync(new() { Ratio = 1 });
            Assert.Empty(await PageCheck.ProblemsAsync(view.Page));
            await AssertNoMemberHasAStateColorAsync(view.Page);
        }

        await page.Vacancies.Locator("button").ClickAsync();
        await Expect(page.Dialog.Locator("tbody tr")).ToHaveCountAsync(400);
        await page.DryRunAsync("400 of 400 requests would be approved.");
        await Expect(page.Dialog.Locator(".result").First).ToBeInViewportAsync(new() { Ratio = 1 });
        Assert.Equal(0, await page.Dialog.Locator(".bulk").EvaluateAsync<int>("list => list.scrollWidth - list.clientWidth"));
        Assert.Empty(await PageCheck.ProblemsAsync(view.Page));
        await page.SendAsync();

        await Expect(page.Toasts).ToContainTextAsync("400 of 400 requests approved");
        await Expect(page.Total("elections")).ToContainTextAsync("400 of 400");
        await Expect(page.Vacancies).ToHaveCountAsync(0);
        Assert.Equal(2, view.Requested.Count(url => url.EndsWith("/approve", StringComparison.Ordinal)));
        view.AssertClean();
    }

    [Fact]
    public async Task The_dialog_shows_three_reasons_for_approval_and_counts_the_others()
    {
        chromium.Require();
        await using var fleet = new Fleet(applications: 3, elections: 7, billing: 7);
        await fleet.StartAsync();
        await fleet.OpenRequestsAsync();
        await using var view = await chromium.OpenAsync();

        // The last two requests keep their real reason.
        string[] reasons = ["the replica <b>lags</b>", new string('x', 200), "fourth", "fifth", "sixth"];
        await view.Page.RouteAsync(url => url.Contains("/overview/selection", StringComparison.Ordinal), async route =>
        {
            var response = await route.FetchAsync();
            var rows = JsonNode.Parse(await response.TextAsync())!;
            foreach (var (index, reason) in reasons.Index())
            {
                rows[index]!["request"]!["why"] = reason;
            }

            await route.FulfillAsync(new() { ContentType = "application/json", Body = rows.ToJsonString() });
        });
        await view.GoAsync(fleet.Address);
        await view.ShowOnAsync(360, 740, ColorScheme.Light);
        var page = new OperatorPage(view);

        await page.Vacancies.Locator("button").ClickAsync();

        await Expect(page.Dialog.Locator(".reasons p")).ToHaveTextAsync(
        [
            $"Approval needed for 2 requests: {fleet.Operations.Status.Elections[^1].Request!.Why}",
            $"Approval needed for 1 request: {reasons[0]}",
            $"Approval needed for 1 request: {reasons[1]}",
            "… and 3 more reasons. Each election’s details show its reason.",
        ]);
        Assert.Equal(0, await page.Dialog.EvaluateAsync<int>("dialog => dialog.scrollWidth - dialog.clientWidth"));

        // In a short window, the list shrinks so that the buttons stay in view.
        await view.ShowOnAsync(1366, 560, ColorScheme.Light);
        Assert.Equal(0, await page.Dialog.EvaluateAsync<int>("dialog => dialog.scrollHeight - dialog.clientHeight"));
        view.AssertClean();
    }

    [Fact]
    public async Task The_banner_and_the_dialog_show_who_has_approved_and_whose_approval_was_voided()
    {
        chromium.Require();
        await using var fleet = new Fleet(applications: 3, elections: 3, billing: 3);
        await fleet.StartAsync();
        await RequireAsync(approvals: 2);
        await fleet.OpenRequestsAsync();
        await fleet.ExecuteAsync((election, by) => new OperatorCommand.Approve(
            election.Name, election.Request!.Number, election.Request.Revision, null, false, by));
        await using var view = await chromium.OpenAsync();
        await view.GoAsync(fleet.Address);
        var page = new OperatorPage(view);

        await Expect(page.Vacancies.Locator("strong")).ToHaveTextAsync("app-01 crashed; 3 elections await approval (1 of 2 approvals, by alice)");
        await page.Vacancies.Locator("button").ClickAsync();
        await Expect(page.Dialog.Locator("tbody tr").First).ToContainTextAsync("1 of 2 approvals, by alice");
        await view.Page.Keyboard.PressAsync("Escape");

        await RequireAsync(approvals: 3);
        await Expect(page.Vacancies.Locator("strong")).ToContainTextAsync("(0 of 3 approvals)");
        await Expect(view.Page.GetByText("alice's approval of 3 requests was voided, because the policy was changed to 3 approvals.")).ToBeVisibleAsync();
        view.AssertClean();

        Task RequireAsync(int approvals) => fleet.ExecuteAsync((election, by) =>
            new OperatorCommand.SetPolicy(election.Name, election.Policy with { Approvals = approvals }, by));
    }

    [Fact]
    public async Task A_command_applies_to_a_set_to_the_filters_or_to_the_checked_rows()
    {
        chromium.Require();
        await using var fleet = new Fleet(applications: 3, elections: 12, billing: 12) { Partitions = 16 };
        await fleet.StartAsync();
        await using var view = await chromium.OpenAsync();
        await view.GoAsync(fleet.Address);
        var page = new OperatorPage(view);

        await view.Role(AriaRole.Button, "Commands for catalog").ClickAsync();
        await page.ChooseCommandAsync("pause", "Pause 16 elections");
        await page.ReasonAsync(ApprovedCluster.Hostile);
        await page.SubmitBulkAsync("16 of 16 elections paused");
        await fleet.WaitUntilAsync(status => status.Elections.All(election =>
            election.Pause?.By.Reason == (election.Partition is null ? null : ApprovedCluster.Hostile)));

        await view.Page.GetByLabel("Search elections").FillAsync("Catalog.1?, billing-01");
        await Expect(page.Selection).ToContainTextAsync("The filters select 7 elections");
        await page.Selection.Locator(".commands").ClickAsync();
        await page.ChooseCommandAsync("resume", "Resume 6 elections");
        await page.SubmitBulkAsync("6 of 6 elections resumed");
        await Expect(view.Role(AriaRole.Button, "Paused 10")).ToBeVisibleAsync();

        await view.Page.GetByLabel("Search elections").FillAsync("billing-1*");
        await Expect(page.Selection).ToContainTextAsync("The filters select 3 elections");
        await page.Selection.Locator(".commands").ClickAsync();
        await page.ChooseCommandAsync("policy", "Set the policy of 3 elections");
        await page.ChooseAsync("Policy", "automatic");
        await page.ReasonAsync("no longer critical");
        await page.SubmitBulkAsync("3 of 3 elections updated");
        await Expect(page.Rows.Locator(".policy")).ToHaveTextAsync(["automatic override", "automatic override", "automatic override"]);

        await view.Page.GetByLabel("Select billing-10").CheckAsync();
        await view.Page.GetByLabel("Select billing-12").CheckAsync();
        await page.Selection.Locator(".commands").ClickAsync();
        await page.ChooseCommandAsync("hand-over", "Hand over 2 elections");
        await page.ChooseAsync("Successor", "app-03");
        await page.SubmitBulkAsync("2 of 2 elections handed over");
        await Expect(page.Rows.Locator(".leader")).ToHaveTextAsync(["app-03", "app-01", "app-03"]);
        view.AssertClean();
    }

    [LongFact]
    public async Task Many_elections_can_be_drilled_resigned_rejected_and_promoted()
    {
        chromium.Require();
        await using var fleet = new Fleet(applications: 3, elections: 8, billing: 8);
        await fleet.StartAsync();
        await using var view = await chromium.OpenAsync();
        await view.GoAsync(fleet.Address);
        var page = new OperatorPage(view);

        await RunAsync("drill", "Run a drill for 8 elections", "8 of 8 elections drilled");
        await UntilAllAsync(election => election is { Term: 3, Leader.Member: Fleet.BillingLeader });
        await view.Page.ReloadAsync();

        await RunAsync("resign", "Resign the leadership of 8 elections", "8 of 8 elections released");
        await Expect(page.Vacancies.Locator("strong")).ToContainTextAsync("8 elections await approval");
        await UntilAllAsync(election => election is { Leader: null, Request.Candidate: not null });
        var proposed = fleet.Operations.Status.Elections.ToDictionary(election => election.Name, election => election.Request!.Candidate);

        await RunAsync("reject", "Reject 8 requests", "8 of 8 requests rejected");
        await UntilAllAsync(election => election.Leader is null && election.Request?.Candidate != proposed[election.Name]);

        await RunAsync("promote", "Promote a member for 8 elections", "8 of 8 elections given a leader", candidate: "app-03");
        await Expect(page.Rows.Locator(".leader")).ToHaveTextAsync(Enumerable.Repeat("app-03", 8));
        view.AssertClean();

        Task UntilAllAsync(Func<ElectionStatus, bool> condition) => fleet.WaitUntilAsync(status => status.Elections.All(condition));

        async Task RunAsync(string verb, string title, string summary, string? candidate = null)
        {
            await page.Selection.Locator(".commands").ClickAsync();
            await page.ChooseCommandAsync(verb, title);
            await (candidate is null ? Task.CompletedTask : page.ChooseAsync("Candidate", candidate));
            await page.ReasonAsync("an exercise");
            await page.SubmitBulkAsync(summary);
        }
    }

    [LongFact]
    public async Task Balance_and_drain_approve_their_handovers_only_on_request()
    {
        chromium.Require();
        await using var fleet = new Fleet(applications: 3, elections: 30, billing: 30);
        await fleet.StartAsync();
        await using var view = await chromium.OpenAsync();
        await view.GoAsync(fleet.Address);
        var page = new OperatorPage(view);
        var approve = page.Dialog.GetByLabel("Also approve the handovers");

        await page.Selection.Locator(".commands").ClickAsync();
        await page.ChooseCommandAsync("balance", "Balance 30 elections");
        await Expect(page.Dialog.Locator(".caution")).ToContainTextAsync("Skipped 30 elections");
        await approve.CheckAsync();
        await Expect(page.Dialog.Locator(".caution")).ToHaveTextAsync("20 elections would be handed over: 10 to app-02, 10 to app-03.");
        await page.SubmitAsync("Balance", "20 elections handed over.");

        await page.OpenDialogAsync("drain", Fleet.BillingLeader);
        await Expect(page.Dialog.Locator(".caution")).ToContainTextAsync("app-01 leads 10 elections whose policy may require approval.");
        await Expect(approve).Not.ToBeCheckedAsync();
        await approve.CheckAsync();
        await page.ReasonAsync("a new kernel");
        await page.SubmitAsync("Drain", "app-01");
        await Expect(page.Member(Fleet.BillingLeader)).ToContainTextAsync("Drained");
        await Expect(page.Total("elections")).ToContainTextAsync("30 of 30");
        Assert.DoesNotContain(fleet.Operations.Status.Elections, election => election.Leader?.Member == Fleet.BillingLeader);

        await fleet.Members.StopAsync("app-02");
        await Expect(page.Vacancies.Locator("strong")).ToHaveTextAsync(new Regex(@"^app-02 shut down; \d+ elections await approval$"));
        view.AssertClean();
    }

    [LongFact]
    public async Task A_drain_that_awaits_its_second_approval_and_a_policy_with_fewer_approvals_are_pointed_out()
    {
        chromium.Require();
        await using var fleet = new Fleet(applications: 3, elections: 1, billing: 1);
        await fleet.StartAsync();
        await using var view = await chromium.OpenAsync();
        await view.GoAsync(fleet.Address);
        var page = new OperatorPage(view);
        var caution = page.Dialog.Locator(".caution");

        await page.OpenDialogAsync("policy");
        await page.Dialog.GetByLabel("Required approvals").FillAsync("2");
        await Expect(caution).ToBeHiddenAsync();
        await page.ReasonAsync("four eyes");
        await page.SubmitAsync("Set policy", "(2 approvals)");
        await Expect(page.Row("billing-01")).ToContainTextAsync("(2 operators)");
        await Expect(page.Total("requests")).ToContainTextAsync("Nothing to approve");

        await page.OpenDialogAsync("drain", Fleet.BillingLeader);
        await page.Dialog.GetByLabel("Also approve the handovers").CheckAsync();
        await page.ReasonAsync("a new kernel");
        await page.SendAsync();
        await Expect(page.Total("requests")).ToContainTextAsync("A drain or balance awaits approval");
        await Expect(page.Dialog).ToBeHiddenAsync();

        await page.OpenDialogAsync("drain", Fleet.BillingLeader);
        await Expect(page.Dialog).ToContainTextAsync("Its handovers have 1 of 2 approvals, by");
        await Expect(page.Dialog.GetByLabel("Also approve the handovers")).ToBeCheckedAsync();
        await view.Page.Keyboard.PressAsync("Escape");
        await Expect(page.Dialog).ToBeHiddenAsync();

        await page.OpenDialogAsync("policy");
        await page.Dialog.GetByLabel("Required approvals").FillAsync("1");
        await Expect(caution).ToContainTextAsync("This lowers the required approvals from 2 to 1.");
        await page.ChooseAsync("Policy", "automatic");
        await Expect(caution).ToContainTextAsync("from 2 to 0.");
        await Expect(caution).ToBeVisibleAsync();
        view.AssertNoFault();
    }

    [LongFact]
    public async Task A_bulk_approval_skips_a_request_that_was_revised_after_it_was_listed()
    {
        chromium.Require();
        await using var fleet = new Fleet(applications: 3, elections: 30, billing: 27);
        await fleet.StartAsync();
        await fleet.OpenRequestsAsync();
        await using var view = await chromium.OpenAsync();
        await view.GoAsync(fleet.Address);
        var page = new OperatorPage(view);
        await Expect(page.Member("n1")).ToContainTextAsync("Voter");
        await Expect(page.Member("n1").Locator("[data-act=drain]")).ToHaveCountAsync(0);
        await page.Row("billing-02").Locator(".disclosure").ClickAsync();
        await Expect(page.Request).ToContainTextAsync("No: its leadership has ended");
        await page.Selection.Locator(".commands").ClickAsync();
        await page.ChooseCommandAsync("approve", "Approve 27 requests");

        var twoApprovals = new PromotionPolicy(PromotionPolicy.OperatorApprovedName, Approvals: 2);
        await fleet.Operations.ExecuteAsync(
            new OperatorCommand.SetPolicy("billing-27", twoApprovals, new OperatorNote("ann", "four eyes", "policy")),
            TestContext.Current.CancellationToken);
        await fleet.WaitUntilAsync(status => status.Elections.Any(election => election.Request?.ApprovalsNeeded == 2));
        await page.SendAsync();

        // A stall can revise other requests as well, so only the outcome of this one is certain.
        await Expect(page.Response).ToContainTextAsync(new Regex(@"^\d+ of 27 requests approved\. \d+ failed\.$"));
        await Expect(page.Dialog.Locator("tr", new() { HasText = "billing-27" })).ToContainTextAsync("It has changed since it was listed.");
        Assert.Empty(fleet.Operations.Status.Elections.Single(election => election.Name == "billing-27").Request!.Approvals);
        var approved = await page.Dialog.Locator(".result .current").CountAsync();
        await Expect(page.Total("elections")).ToContainTextAsync($"{3 + approved} of 30");
        view.AssertNoFault();
    }

    /// <summary>Blue must be the strongest channel or nearly so, which excludes red, amber and green.</summary>
    private static async Task AssertNoMemberHasAStateColorAsync(IPage page)
    {
        var colors = await page.EvaluateAsync<string[]>(
            "() => [0, 1, 2, 3, 4, 5, 6].map(n => getComputedStyle(document.body).getPropertyValue(`--member-${n}`))");
        Assert.All(colors.Select(color => Convert.FromHexString(color[1..])), rgb => Assert.InRange(rgb.Max() - rgb[2], 0, 10));
    }
}
