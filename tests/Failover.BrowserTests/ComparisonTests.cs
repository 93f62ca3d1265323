using System.Text.RegularExpressions;
using Failover.BrowserTests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>The comparison's page with two real clusters.</summary>
[Collection<ComparisonProgram>]
public sealed class ComparisonTests(Chromium chromium, ComparisonProgram comparison) : IAsyncLifetime
{
    private string _address = "";

    public async ValueTask InitializeAsync()
    {
        chromium.Require();
        _address = await comparison.AddressAsync();
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [CiFact]
    public Task Killing_the_leader_shows_the_result_of_each_cluster_and_adds_a_row() =>
        An_experiment_shows_the_result_of_each_cluster_and_adds_a_row("kill-leader", "Kill the leader", "down", "was killed", true);

    [CiFact]
    public async Task A_killed_leader_stays_down_until_its_successor_is_approved()
    {
        await using var view = await chromium.OpenAsync(1280, height: 800);
        var page = await OpenAsync(view);
        await page.HoldFaultsAsync(seconds: 1);
        await page.RunAsync("kill-leader");

        await Expect(page.Approval.Locator(".result .figure")).ToHaveTextAsync(new Regex(@"^([3-9]\.\d|\d\d+) s$"));
        await Expect(page.Page.Locator(".members .hurt")).ToContainTextAsync(["down", "down"]);

        await page.ApproveUntilAsync(page.Next);
        await page.SettleAsync();
        await Expect(page.Page.Locator(".members .hurt")).ToHaveCountAsync(0);
        await CheckNothingLostAsync();
    }

    [LongTheory]
    [InlineData("hang-leader", "Freeze the leader", "frozen", "was frozen", true)]
    [InlineData("cut-leader", "Partition the leader", "partitioned", "was partitioned from the other members", true)]
    [InlineData("flap-leader", "Cause flapping", "partitioned", "was partitioned from the other members", true)]
    [InlineData("kill-coordinator", "Kill the coordinator", "down", "was killed", false)]
    [InlineData("stop-leader", "Stop the leader gracefully", "stopping", "is shutting down", true)]
    public async Task An_experiment_shows_the_result_of_each_cluster_and_adds_a_row(
        string fault, string title, string state, string logged, bool causesVacancy)
    {
        await using var view = await chromium.OpenAsync(1280, height: 800);
        var page = await OpenAsync(view);
        await page.HoldFaultsAsync();
        await page.RunAsync(fault);

        await Expect(page.Approval.Locator(".members .hurt")).ToContainTextAsync(state);
        await Expect(page.Page.Locator("#story")).ToContainTextAsync(logged);
        if (causesVacancy)
        {
            await Expect(page.Automatic.Locator(".plot .vacant")).Not.ToHaveCountAsync(0);
            await Expect(page.Approval.Locator(".plot .vacant")).Not.ToHaveCountAsync(0);
            await page.ApproveUntilAsync(page.Approval.Locator(".leader:not(.nobody)"));
        }

        await page.EndFaultAsync();
        await page.SettleAsync();
        await Expect(page.Page.Locator(".members .hurt")).ToHaveCountAsync(0);
        await page.Button("Results").ClickAsync();
        await Expect(page.Page.Locator("#results tbody th").Last).ToContainTextAsync(title);
        await CheckNothingLostAsync();
        Assert.All(view.Requested, url => Assert.StartsWith(_address + "/", url, StringComparison.Ordinal));
        view.AssertNoFault();
    }

    [LongTheory]
    [InlineData("hang-writing", 5, "while holding the database lock")]
    [InlineData("lossy-links", 2, "loses 15 % of its packets")]
    [InlineData("slow-links", 2, "has 15 ms of added latency")]
    [InlineData("overload-leader", 2, "is limited to 10 % of its CPU time")]
    [InlineData("restart-all", 1, "All members were killed")]
    public async Task The_other_faults_end_and_nothing_is_lost(string fault, int seconds, string logged)
    {
        await using var view = await chromium.OpenAsync();
        var page = await OpenAsync(view);
        await page.InjectAsync(fault, $$"""{ "seconds": {{seconds}} }""");
        Assert.Equal(409, await PostAsync(page, "start-over", "{}"));
        await Expect(page.Page.Locator("#story")).ToContainTextAsync(logged);
        await page.SettleAsync();
        await Expect(page.Page.Locator(".members .hurt")).ToHaveCountAsync(0);
        await CheckNothingLostAsync();
    }

    [LongFact]
    public async Task Without_phones_the_teacher_enters_the_predicted_times()
    {
        await using var view = await chromium.OpenAsync(1280, height: 800);
        var page = await OpenAsync(view);
        await page.SelectAsync("kill-leader");
        await page.Automatic.Locator("input").FillAsync("3");

        await page.StartAsync();

        await Expect(page.Automatic.Locator(".result")).ToContainTextAsync("Predicted 3 s");
        await page.EndFaultAsync();
        await page.SettleAsync();
    }

    [LongFact]
    public async Task Invalid_requests_are_rejected_and_starting_over_clears_the_results()
    {
        await using var view = await chromium.OpenAsync();
        var page = await OpenAsync(view);
        Assert.Equal(400, await PostAsync(page, "faults/slow-links", """{ "seconds": 1e9 }"""));
        Assert.Equal(400, await PostAsync(page, "faults/slow-links", """{ "predictions": { "nobody": 1 } }"""));
        Assert.Equal(400, await PostAsync(page, "questions/hang-leader", """{ "seconds": -1 }"""));
        Assert.Equal(404, await PostAsync(page, "faults/explode", "{}"));
        await page.RunAsync("slow-links");
        await Expect(page.Page.Locator("#results tbody th").Last).ToContainTextAsync("Add latency");
        await page.EndFaultAsync();
        await page.SettleAsync();

        await page.StartOverAsync();

        await Expect(page.Page.Locator("#results tbody th")).ToHaveCountAsync(0);
        await Expect(page.Page.Locator("#about")).ToHaveTextAsync("Experiment 1 · Kill the leader");
        await page.Page.Locator("#report").ClickAsync();
        await Expect(page.Page.Locator("#ask")).ToBeVisibleAsync();
        await Expect(page.Page.Locator("#totals, #today, #year .answer")).ToHaveCountAsync(0);
    }

    [CiFact]
    public async Task A_phone_with_the_code_predicts_waits_approves_and_can_do_nothing_else()
    {
        await using var projector = await chromium.OpenAsync(1280, height: 800);
        await using var view = await chromium.OpenAsync(390, height: 844);
        var page = await OpenAsync(projector);
        var (address, code) = comparison.Phones;
        Assert.Equal(code, (string)(await comparison.SnapshotAsync())["phones"]!["code"]!);
        var phone = view.Page;
        await phone.GotoAsync(address);
        Assert.Equal(404, await PostAsync(new ComparisonView(view), "faults/kill-leader", "{}"));
        await phone.Locator("#code").FillAsync(code);
        await phone.GetByRole(AriaRole.Button, new PageGetByRoleOptions { Name = "Join" }).ClickAsync();
        await Expect(page.Page.Locator("#phones")).ToContainTextAsync("1 phone");

        await page.SettleAsync();
        await page.SelectAsync("hang-leader");
        await Expect(phone.Locator("#prediction h2")).ToHaveTextAsync("Should a frozen leader be replaced?");
        await page.SelectDurationAsync(60);
        await Expect(phone.Locator("#prediction .asks")).ToHaveTextAsync("Freeze the leader, 60 s");
        await phone.Locator("[name=answer][value=false]").ClickAsync();
        await Expect(phone.Locator("[aria-pressed=true]:visible")).ToHaveTextAsync("No");
        await Expect(page.Page.Locator("#answers b")).ToHaveTextAsync(["0", "1"]);
        await view.ScreenshotAsync("comparison-phone-predict");
        await projector.ScreenshotAsync("comparison-predict");
        Assert.Empty(await PageCheck.ProblemsAsync(phone, ComparisonView.Landmarks));

        await page.HoldFaultsAsync();
        await page.StartAsync();
        await Expect(page.Active).ToBeVisibleAsync();
        await Expect(phone.Locator("section:not([hidden]) h2")).ToHaveTextAsync(new Regex(@"^Promote n\d\?$"));
        await ComparisonView.VoteUntilAsync([view], "wait", page.Request.GetByText("The class waits"));
        await view.ScreenshotAsync("comparison-phone");
        Assert.Empty(await PageCheck.ProblemsAsync(phone, ComparisonView.Landmarks));

        // The projector may lag behind the phone, and still show the frozen leader.
        var leader = page.Approval.Locator(".leader:not(.nobody)");
        await Expect(leader).ToBeHiddenAsync();
        await ComparisonView.VoteUntilAsync([view], "approve", leader);

        await Expect(page.Page.Locator("#story")).ToContainTextAsync("was approved");
        await Expect(page.Page.Locator("#phones")).ToContainTextAsync("median reaction");
        await Expect(page.Approval.Locator(".plot .vote.approves")).Not.ToHaveCountAsync(0);
        await page.EndFaultAsync();
        await page.SettleAsync();

        var outcome = phone.Locator("#prediction .outcome p:not(.name)");
        await Expect(page.Next).ToBeVisibleAsync();
        await Expect(outcome).ToHaveTextAsync(["No", (await page.Page.Locator("#lesson").TextContentAsync())!]);
        await Expect(phone.Locator("#outcomes h2")).ToHaveTextAsync(new Regex(@"^n\d was promoted$"));
        await view.ScreenshotAsync("comparison-phone-outcome");

        await page.SelectDurationAsync(5);
        await Expect(phone.Locator("#prediction .asks")).ToHaveTextAsync("Freeze the leader, 5 s");
        await Expect(phone.Locator("#outcomes")).ToBeEmptyAsync();

        await page.Page.Locator("#report").ClickAsync();
        await Expect(page.Page.Locator("#year .answer")).Not.ToHaveCountAsync(0);
        await Expect(page.Page.Locator("#year .median")).ToContainTextAsync("class median");
        projector.AssertClean();
    }

    private static Task<int> PostAsync(ComparisonView page, string path, string body) => page.Page.EvaluateAsync<int>(
        "async ([path, body]) => (await fetch(path, { method: 'POST', headers: { 'Content-Type': 'application/json' }, body })).status",
        new[] { path, body });

    private async Task CheckNothingLostAsync()
    {
        foreach (var column in (await comparison.SnapshotAsync())["columns"]!.AsArray())
        {
            Assert.Equal((0, 0), ((int)column!["lost"]!, (int)column["recordedTwice"]!));
        }
    }

    private async Task<ComparisonView> OpenAsync(WatchedPage view)
    {
        var page = new ComparisonView(view);
        await page.OpenIdleAsync(_address);
        return page;
    }
}
