using System.Net;
using System.Text.RegularExpressions;
using Failover.BrowserTests.Support;
using Failover.Operations;
using Failover.Testing;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>The same tasks with one election on three members, and with 1,000 on 30.</summary>
public sealed class ScaleTests(Chromium chromium)
{
    private const int MaxIdleBytesPerSecond = 3_000;

    [LongFact]
    public async Task One_election_on_three_members()
    {
        chromium.Require();
        await using var members = new TestCluster(
            3,
            failover => failover.AddElection("orders", options => options.Promotion.Policy = PromotionPolicy.OperatorApprovedName),
            TolerantTimings.Apply);
        await members.StartAsync();
        await members.WaitForCandidatesAsync("orders");
        var leader = (await members.WaitForLeaderAsync("orders")).Name;
        var others = members.Names.Where(name => name != leader).ToArray();
        await using var app = Fleet.Serve(members[others[0]]);
        await app.StartAsync(TestContext.Current.CancellationToken);
        await MeasureIdleTabAsync(app.Urls.Single());
        await using var view = await chromium.OpenAsync();
        await view.GoAsync(app.Urls.Single());
        var page = new OperatorPage(view);

        await Expect(page.Row("orders")).ToContainTextAsync($"{leader} leads in term 1");
        await Expect(page.Total("voters")).ToHaveTextAsync("Voters up 3 of 3 1 may fail");
        await Expect(view.Page.Locator("h1")).ToHaveTextAsync("Failover");
        await Expect(view.Page.Locator("#picture .card")).ToHaveCountAsync(3);
        await CheckScreensAsync(view, "small");

        await LoseVoterAsync(page, members, leader);
        await Expect(view.Page.Locator("#picture .card.down")).ToHaveCountAsync(1);
        await Expect(page.Request).ToBeVisibleAsync();
        await CheckScreensAsync(view, "small-request");
        await ApproveInRowAsync(page, "orders");
        await Expect(page.Total("elections")).ToContainTextAsync("1 of 1");

        await LoseMajorityAsync(page, members, others[1], "0 of 1");
        await CheckScreensAsync(view, "small-no-majority");
        view.AssertNoFault();
    }

    [LongFact]
    public async Task A_thousand_elections_on_thirty_members()
    {
        chromium.Require();
        await using var fleet = new Fleet(applications: 27, elections: 1_000, billing: 51);
        await fleet.StartAsync();
        await MeasureIdleTabAsync(fleet.Address);
        await using var view = await chromium.OpenAsync();
        await view.GoAsync(fleet.Address);
        var page = new OperatorPage(view);

        await Expect(page.Total("elections")).ToContainTextAsync("1,000 of 1,000");
        await Expect(page.Total("members")).ToContainTextAsync("Members up 30 ");
        await Expect(page.Rows).ToHaveCountAsync(25);
        await Expect(view.Page.Locator("#picture")).ToBeHiddenAsync();
        await view.Page.GetByLabel("Search elections").FillAsync(" Scheduler 1000");
        await Expect(page.Rows).ToHaveCountAsync(1);
        await Expect(page.Row("scheduler-1000")).ToContainTextAsync("leads in term");
        await view.Page.GetByLabel("Search elections").ClearAsync();

        await fleet.OpenRequestsAsync();
        await Expect(page.Total("elections")).ToContainTextAsync("949 of 1,000");
        await Expect(page.Total("requests").Locator(".value")).ToHaveTextAsync("51");
        await Expect(page.Rows.First).ToContainTextAsync("billing-01");
        await CheckScreensAsync(view, "large");
        await view.Role(AriaRole.Button, "Awaiting approval 51").ClickAsync();
        await Expect(view.Page.Locator("#election-pages")).ToContainTextAsync("1–25 of 51");
        await view.Role(AriaRole.Button, "Last page of elections").ClickAsync();
        await Expect(page.Rows).ToHaveCountAsync(1);
        await ApproveInRowAsync(page, "billing-51");

        await Expect(page.Total("requests").Locator(".value")).ToHaveTextAsync("50");
        await page.Selection.Locator(".commands").ClickAsync();
        await page.ChooseCommandAsync("approve", "Approve 50 requests");
        await view.ScreenshotAsync("large-bulk", fullPage: false);
        await page.SubmitBulkAsync("50 of 50 requests approved");
        await Expect(page.Total("elections")).ToContainTextAsync("1,000 of 1,000");
        await view.Role(AriaRole.Button, "Clear the filters").ClickAsync();

        await LoseVoterAsync(page, fleet.Members, "n3");
        await LoseMajorityAsync(page, fleet.Members, "n2", "0 of 1,000");
        await CheckScreensAsync(view, "large-no-majority");
        view.AssertNoFault();
    }

    [LongFact]
    public async Task An_election_can_be_removed_once_it_is_abandoned()
    {
        chromium.Require();
        await using var fleet = new Fleet(applications: 3, elections: 1, billing: 1);
        await fleet.StartAsync();
        await fleet.OpenRequestsAsync();
        await using var view = await chromium.OpenAsync();
        await view.GoAsync(fleet.Address);
        var page = new OperatorPage(view);
        await page.OpenDialogAsync("remove");
        await Expect(page.Dialog.Locator(".caution")).ToContainTextAsync("billing-01 is in use by app-02");
        await page.Dialog.Locator("[data-close]").ClickAsync();

        await fleet.Members.StopAsync("app-02");
        await fleet.Members.StopAsync("app-03");
        await fleet.WaitUntilAsync(status => status.Members.All(member => !member.IsJoined || member.Session is null));
        await page.OpenDialogAsync("remove");
        await Expect(page.Dialog.Locator(".caution")).ToHaveTextAsync("Would be done: billing-01 is removed.");
        await page.ReasonAsync("renamed");
        await page.SubmitAsync("Remove", "billing-01 is removed");

        await Expect(view.Page.Locator("#elections-list")).ToHaveTextAsync("There are no elections yet.");
        await Expect(page.Total("elections")).ToHaveTextAsync("Elections led 0 of 0 No elections");
        await Expect(page.Total("elections")).ToHaveClassAsync("tile plain");
        await Expect(page.Audit("election-removed")).ToContainTextAsync("anonymous · renamed");
        await Expect(page.Audit("remove-election-refused")).ToHaveCountAsync(0);
        view.AssertNoFault();
    }

    [LongFact]
    public async Task A_partition_set_is_one_row_that_can_be_expanded_and_removed()
    {
        chromium.Require();
        await using var fleet = new Fleet(applications: 3, elections: 1, billing: 1) { Partitions = 16 };
        await fleet.StartAsync();
        await using var view = await chromium.OpenAsync();
        await view.GoAsync(fleet.Address);
        var page = new OperatorPage(view);
        var set = view.Page.Locator("tbody.set");

        await Expect(set).ToContainTextAsync(new Regex(@"16 of 16 led; app-0\d \d+"));
        await Expect(page.Rows).ToHaveCountAsync(1);
        await set.Locator(".disclosure").ClickAsync();
        await Expect(page.Rows).ToHaveCountAsync(17);
        await Expect(page.Rows.Last).ToContainTextAsync("catalog.15");
        await CheckScreensAsync(view, "set");

        foreach (var member in fleet.Members.Running.Select(member => member.Name).Except(fleet.Members.Names).ToArray())
        {
            await fleet.Members.StopAsync(member);
        }

        await Expect(set).ToContainTextAsync("0 of 16 led");
        await view.Role(AriaRole.Button, "Commands for catalog").ClickAsync();
        await page.ChooseCommandAsync("remove", "Remove 16 elections");
        await Expect(page.Dialog.Locator(".caution")).ToContainTextAsync("with all its partitions");
        await page.ReasonAsync("another count");
        await page.SubmitBulkAsync("16 of 16 elections removed");
        await Expect(set).ToHaveCountAsync(0);
        view.AssertNoFault();
    }

    private static async Task ApproveInRowAsync(OperatorPage page, string election)
    {
        await page.Row(election).Locator(".summary [data-act=approve]").ClickAsync();
        await Expect(page.Dialog).ToContainTextAsync($"Approve a leader for {election}");
        await page.SubmitAsync("Approve", "leads in term 2");
    }

    private static async Task LoseVoterAsync(OperatorPage page, TestCluster members, string voter)
    {
        await members.CrashAsync(voter);
        await Expect(page.Total("voters")).ToHaveTextAsync("Voters up 2 of 3 No more may fail");
        await Expect(page.Page.Locator("#notice")).ToContainTextAsync($"Voter {voter} is down.");
        await Expect(page.Page.Locator("#members tbody tr").First).ToContainTextAsync($"{voter}Down");
    }

    private static async Task LoseMajorityAsync(OperatorPage page, TestCluster members, string voter, string led)
    {
        await members.CrashAsync(voter);
        await Expect(page.Total("voters")).ToHaveTextAsync("Voters up 1 of 3 No majority");
        await Expect(page.Total("elections")).ToContainTextAsync(led);
        await Expect(page.Member(voter)).ToContainTextAsync("Down");
        await Expect(page.Rows.First.Locator(".sparkline")).ToHaveAttributeAsync("aria-label", new Regex("no leader now$"));
        await Expect(page.Page.Locator("main .current, .crown, button[data-act]:enabled")).ToHaveCountAsync(0);
    }

    private static async Task CheckScreensAsync(WatchedPage view, string name)
    {
        foreach (var (width, height) in new[] { (390, 844), (1920, 1080), (1280, 800) })
        {
            foreach (var scheme in new[] { ColorScheme.Dark, ColorScheme.Light })
            {
                await view.ShowOnAsync(width, height, scheme);
                await view.Page.EvaluateAsync(
                    "() => new Promise(done => { scrollTo({ top: 0, behavior: 'instant' }); requestAnimationFrame(done); })");
                await view.ScreenshotAsync($"{name}-{width}-{scheme}", fullPage: false);
                Assert.Empty(await PageCheck.ProblemsAsync(view.Page));
            }
        }
    }

    /// <summary>Counts every byte in both directions, including headers, over five polls.</summary>
    private async Task MeasureIdleTabAsync(string address)
    {
        await using var wire = new RecordingForwarder(new Uri(address).Port);
        await using var view = await chromium.OpenAsync();
        await view.GoAsync($"http://{wire.Address}");
        await Expect(view.Page.Locator("#audit-list table")).ToBeVisibleAsync();
        await NextPollAsync();
        var (before, started) = (Transferred(), TimeProvider.System.GetTimestamp());
        for (var polls = 0; polls < 5; polls++)
        {
            await NextPollAsync();
        }

        var rate = (Transferred() - before) / TimeProvider.System.GetElapsedTime(started).TotalSeconds;
        TestContext.Current.TestOutputHelper?.WriteLine($"Page load: {before} bytes. Idle tab: {rate:F0} bytes a second.");
        Assert.InRange(rate, 1, MaxIdleBytesPerSecond);

        Task NextPollAsync() => view.Page.WaitForResponseAsync(response =>
            response.Status == (int)HttpStatusCode.NotModified && response.Url.Contains("/overview?", StringComparison.Ordinal));

        int Transferred() =>
            wire.Connections.Sum(connection => connection.Requests.ToArray().Length + connection.Responses.ToArray().Length);
    }
}
