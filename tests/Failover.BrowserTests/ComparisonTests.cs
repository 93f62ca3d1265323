using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Failover.BrowserTests.Support;
using Failover.Tests.Shared;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>The comparison's page: two real clusters on one time axis, and the same faults on both by a click.</summary>
[Collection<ComparisonProgram>]
public sealed class ComparisonTests(Chromium chromium, ComparisonProgram comparison) : IAsyncLifetime
{
    private const string Hostile = "<img src=x onerror=alert(1)>\"'&<script>alert(2)</script>";

    private static readonly object Landmarks = new { main = 1, h1 = 1 };

    /// <summary>What answers the question must always be seen.</summary>
    private static readonly string[] Answer = [".lane.automatic .plot", ".lane.approval .plot", ".lane.automatic .leader", ".lane.approval .leader"];

    /// <summary>Beside it, where there is room: all that the lesson needs.</summary>
    private static readonly string[] Lesson = [.. Answer, "#axis", "#phones", "#report", "#over", "#faults button", "#seconds span", "#more summary", "#results thead input", "#results tbody tr:last-child", "#story li:first-child"];

    private static readonly string[] Question = [".request .approve", ".request .reject", ".request .verdict"];

    private string _address = "";

    public async ValueTask InitializeAsync()
    {
        chromium.Require();
        _address = await comparison.AddressAsync();
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [MoreFact]
    public async Task All_of_it_is_in_view_on_each_screen_in_each_theme_and_it_asks_nobody_else()
    {
        await using var view = await chromium.OpenAsync();
        var page = await OpenAsync(view);
        await page.SettleAsync();
        await Expect(page.Automatic.Locator(".plot polyline")).ToHaveAttributeAsync("points", new Regex(@"^([\d.]+,[\d.]+ ){3}"));
        Assert.Empty(await PageCheck.ProblemsAsync(page.Page, Landmarks));

        // It ends as a phone in the dark theme.
        await page.ExpectInViewAsync("comparison", width => width > 800 ? [.. Lesson.Except(["#results tbody tr:last-child"])] : Answer);
        Assert.Empty(await PageCheck.ProblemsAsync(page.Page, Landmarks));
        Assert.All(view.Requested, url => Assert.StartsWith(_address + "/", url, StringComparison.Ordinal));
        view.AssertClean();
    }

    [MoreFact]
    public async Task With_three_clusters_of_which_two_ask_all_of_it_is_in_view()
    {
        var snapshot = await comparison.SnapshotAsync();
        var columns = snapshot["columns"]!.AsArray();
        columns.Add(columns[1]!.DeepClone());
        (columns[2]!["mode"], columns[2]!["title"]) = ("limits", "Automatic within limits");
        (columns[0]!["recordedByReplaced"], columns[0]!["refusedWrites"]) = (0, 2);
        foreach (var column in columns.Skip(1))
        {
            (column!["leader"], column["vacantSeconds"], column["request"]) = (null, 75.5, Request("n2", "LeaseExpired", "Silent"));
        }

        await using var view = await chromium.OpenAsync();
        await ShowAsync(view, snapshot);
        await Expect(view.Page.Locator(".request")).ToHaveCountAsync(2);
        await Expect(view.Page.Locator(".lane.automatic .refused")).ToHaveTextAsync("2 late writes refused");

        await new ComparisonView(view).ExpectInViewAsync("comparison-three", width =>
            [".lane .plot", ".lane .leader", .. Question, .. width > 800 ? ["#faults button", "#seconds span", "#more summary", "#results thead input"] : Array.Empty<string>()]);
    }

    [Theory]
    [InlineData("Kill the leader", 6, "down", "is killed (SIGKILL)", true)]
    [MoreData("Freeze the leader", 5, "frozen", "is frozen (SIGSTOP)", true)]
    [MoreData("Cut it off", 5, "cut off", "is cut off from the other members", true)]
    [MoreData("Let it flap", 14, "cut off", "is cut off from the other members", true)]
    [MoreData("Kill the coordinator", 6, "down", "is killed (SIGKILL)", false)]
    [MoreData("Stop it gracefully", 4, null, "is asked to stop (SIGTERM)", true)]
    public async Task An_experiment_shows_both_answers_at_once_and_leaves_a_row(string fault, double seconds, string? state, string begins, bool asks)
    {
        await using var view = await chromium.OpenAsync(1280, height: 800);
        await ShortenAsync(view, seconds);
        var page = await OpenAsync(view);
        await page.SettleAsync();
        var vacant = await VacantAsync();
        var rows = await page.Page.Locator("#results tbody th").CountAsync();
        await page.Page.Locator("#results thead input.automatic").FillAsync("3");
        await page.Page.Locator("#seconds").GetByText("5 s", new LocatorGetByTextOptions { Exact = true }).ClickAsync();
        await page.Button(fault).ClickAsync();

        await Expect(page.Button(fault)).ToHaveAttributeAsync("aria-pressed", "true");
        await Expect(page.Page.Locator("#story")).ToContainTextAsync(begins);
        if (state is not null)
        {
            await Expect(page.Approval.Locator(".members .hurt")).ToContainTextAsync(state);
        }

        // On a busy machine the old leader may be back before anybody is asked.
        var (asked, back) = (page.Request, page.Page.Locator("#faults button:enabled:not([aria-pressed=true])").First);
        if (asks && await ComparisonView.WhichAsync(asked, back) == asked)
        {
            await page.ExpectInViewAsync($"comparison-{fault}-asks", width => [.. width > 800 ? Lesson : Answer, .. Question], () => asked.IsVisibleAsync());
        }

        await page.SettleAsync();
        await Expect(page.Page.Locator(".members .hurt")).ToHaveCountAsync(0);
        await Expect(page.Page.Locator("#results tbody th")).ToHaveCountAsync(rows + 1);
        var row = page.Page.Locator("#results tbody tr").Last;
        await Expect(row.Locator("th")).ToContainTextAsync(fault);
        await Expect(row.Locator("td.automatic")).ToContainTextAsync("expected 3 s");
        await page.ExpectInViewAsync($"comparison-{fault}-over", width => width > 800 ? Lesson : Answer);
        await CheckNothingLostAsync();
        var vacantAfter = await VacantAsync();
        Assert.All(vacant.Zip(vacantAfter), seconds => Assert.True(!asks || seconds.Second > seconds.First, $"Without a leader: {seconds}"));
        view.AssertClean();
    }

    [OptInTheory(OptIn.MoreCases)]
    [InlineData("hang-writing", 5, "with the database's lock")]
    [InlineData("lossy-links", 2, "loses 15 % of what it sends and gets")]
    [InlineData("slow-links", 2, "has 15 ms more on its links")]
    [InlineData("overload-leader", 2, "gets 10 % of its processor time")]
    [InlineData("restart-all", 1, "all members are killed (SIGKILL)")]
    public async Task The_other_faults_are_over_in_the_end_and_nothing_is_lost(string fault, int seconds, string begins)
    {
        await using var view = await chromium.OpenAsync();
        var page = await OpenAsync(view);
        await page.SettleAsync();
        Assert.Equal(202, await PostAsync(page, $"faults/{fault}", $$"""{ "seconds": {{seconds}} }"""));
        Assert.Equal(409, await PostAsync(page, "start-over", "{}"));
        await Expect(page.Page.Locator("#story")).ToContainTextAsync(begins);
        await page.SettleAsync();
        await Expect(page.Page.Locator(".members .hurt")).ToHaveCountAsync(0);
        await CheckNothingLostAsync();
    }

    [MoreFact]
    public async Task To_start_over_forgets_the_rows_and_what_is_wrong_in_a_call_is_said()
    {
        await using var view = await chromium.OpenAsync();
        var page = await OpenAsync(view);
        await page.SettleAsync();
        Assert.Equal(400, await PostAsync(page, "faults/slow-links", """{ "seconds": 1e9 }"""));
        Assert.Equal(400, await PostAsync(page, "faults/slow-links", """{ "predictions": { "nobody": 1 } }"""));
        Assert.Equal(404, await PostAsync(page, "faults/explode", "{}"));
        Assert.Equal(202, await PostAsync(page, "faults/slow-links", """{ "seconds": 1 }"""));
        await Expect(page.Page.Locator("#results tbody th").Last).ToHaveTextAsync("Make its link slow");

        // The page shows the fault a moment after it has begun, and that is no time to start over.
        var (begun, refused) = (Hint("All counts start over"), Hint("Not now"));
        do
        {
            await page.SettleAsync();
            await page.Button("Start over").ClickAsync();
        }
        while (await ComparisonView.WhichAsync(begun, refused) == refused);

        await Expect(page.Page.Locator("#results tbody th")).ToHaveCountAsync(0);

        ILocator Hint(string text) => page.Page.Locator("#hint", new PageLocatorOptions { HasText = text });
    }

    [MoreFact]
    public async Task What_comes_from_outside_is_shown_as_text()
    {
        var snapshot = await comparison.SnapshotAsync();
        var column = snapshot["columns"]![1]!;
        foreach (var (parent, name) in new[] { (column, "title"), (column, "leader"), (column["members"]![0]!, "name"), (column["members"]![0]!, "state"), (column["story"]![0]!, "text") })
        {
            parent[name] = Hostile;
        }

        column["led"] = JsonNode.Parse("""[{ "member": "x", "term": 1, "from": 80, "to": 0 }]""");
        column["led"]![0]!["member"] = Hostile;
        snapshot["results"] = JsonSerializer.SerializeToNode(new[] { new { number = 1, title = Hostile, seconds = 5, modes = Array.Empty<object>() } });
        column["request"] = Request(Hostile, Hostile, Hostile);
        await using var view = await chromium.OpenAsync(390);
        await view.Page.RouteAsync("**/faults", route => route.FulfillAsync(new RouteFulfillOptions { ContentType = "application/json", Body = $$"""[{ "key": "x", "title": {{JsonSerializer.Serialize(Hostile)}}, "watch": "", "isInLesson": true }]""" }));
        await ShowAsync(view, snapshot);

        var page = new ComparisonView(view);
        await Expect(page.Approval.Locator(".title")).ToHaveTextAsync(Hostile);
        await Expect(page.Approval.Locator(".leader")).ToHaveTextAsync($"{Hostile} leads");
        await Expect(page.Request.Locator("h3")).ToHaveTextAsync($"Promote {Hostile}?");
        await Expect(page.Request.Locator(".evidence")).ToContainTextAsync($"{Hostile} cannot be promoted: {Hostile}.");
        await Expect(page.Page.Locator("#story")).ToContainTextAsync(Hostile);
        await Expect(page.Page.Locator("#results th").Last).ToContainTextAsync(Hostile);
        await Expect(page.Page.Locator("#faults button")).ToHaveTextAsync(Hostile);
        await Expect(page.Page.Locator("body img:not([alt^='The phones']), body script")).ToHaveCountAsync(0);
        Assert.DoesNotContain(await PageCheck.ProblemsAsync(page.Page, Landmarks), problem => problem.StartsWith("scrolls sideways", StringComparison.Ordinal));
        view.AssertNoFault();
    }

    [Fact]
    public async Task A_phone_with_the_code_approves_and_can_do_nothing_else()
    {
        await using var projector = await chromium.OpenAsync(1280, height: 800);
        await using var view = await chromium.OpenAsync(390, height: 844);
        var page = await OpenAsync(projector);
        await page.SettleAsync();
        var phones = (await comparison.SnapshotAsync())["phones"]!;
        var port = Regex.Match(comparison.Output, @"Phones find theirs at \S+?:(\d+), code (\d{4})");
        Assert.Equal((string)phones["code"]!, port.Groups[2].Value);
        var phone = view.Page;
        await phone.GotoAsync($"http://127.0.0.1:{port.Groups[1].Value}/");
        Assert.Equal(404, await phone.EvaluateAsync<int>("async () => (await fetch('faults/kill-leader', { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: '{}' })).status"));
        await phone.Locator("#code").FillAsync((string)phones["code"]!);
        await phone.GetByRole(AriaRole.Button, new PageGetByRoleOptions { Name = "Join" }).ClickAsync();
        await Expect(phone.Locator("#state")).ToContainTextAsync("Phones here: 1");
        await Expect(page.Page.Locator("#phones")).ToContainTextAsync("1 phone");

        Assert.Equal(202, await PostAsync(page, "faults/hang-leader", """{ "seconds": 120 }"""));
        await Expect(phone.Locator("section:not([hidden]) h2")).ToHaveTextAsync(new Regex(@"^Promote n\d\?$"));
        await view.PictureAsync("comparison-phone");
        Assert.Empty(await PageCheck.ProblemsAsync(phone, Landmarks));
        await phone.Locator("section:not([hidden]) .approve").ClickAsync();

        await Expect(page.Approval.Locator(".leader:not(.nobody)")).ToBeVisibleAsync();
        await Expect(page.Page.Locator("#story")).ToContainTextAsync("approved: n");
        await Expect(page.Page.Locator("#phones")).ToContainTextAsync("half within");
        await Expect(page.Approval.Locator(".plot .vote.approves")).Not.ToHaveCountAsync(0);
        await projector.PictureAsync("comparison-phones");
        await page.EndFaultAsync();

        // What the class did is in the report's plot, too.
        await page.Page.GotoAsync($"{_address}/report");
        await Expect(page.Page.Locator("#year .answer")).Not.ToHaveCountAsync(0);
        await Expect(page.Page.Locator("#year .marktext")).ToContainTextAsync("your class: half within");
        await projector.PictureAsync("comparison-report", isWhole: false);
        projector.AssertClean();
    }

    /// <summary>A promotion request in which every text is the given one.</summary>
    private static JsonNode Request(string text, string cause, string address) => JsonSerializer.SerializeToNode(new
    {
        number = 1,
        revision = 1,
        why = text,
        candidate = new { member = text },
        evidence = new
        {
            cause,
            oldLeader = new { member = text, incarnation = 1 },
            oldLeaderAddress = address,
            leaseHasRunOut = true,
            sightings = new[] { new { by = text, address } },
            connected = 2,
            members = 3,
            quorum = 2,
            candidates = new[] { new { member = text, rank = (int?)null, excluded = text } },
        },
    })!;

    /// <summary>Opens the page with a state that does not change.</summary>
    private async Task ShowAsync(WatchedPage view, JsonNode snapshot)
    {
        await view.Page.RouteAsync("**/events", route => route.FulfillAsync(new RouteFulfillOptions { ContentType = "text/event-stream", Body = $"retry: 60000\ndata: {snapshot.ToJsonString()}\n\n" }));
        await view.Page.GotoAsync(_address);
    }

    /// <summary>Lets the page's faults last for as long as the test needs, which is less than a class does.</summary>
    private static async Task ShortenAsync(WatchedPage view, double seconds) => await view.Page.RouteAsync("**/faults", async route =>
    {
        var answer = await route.FetchAsync();
        var faults = JsonNode.Parse(await answer.TextAsync())!.AsArray();
        foreach (var fault in faults)
        {
            fault!["seconds"] = seconds;
        }

        await route.FulfillAsync(new RouteFulfillOptions { Response = answer, Body = faults.ToJsonString() });
    });

    private static Task<int> PostAsync(ComparisonView page, string path, string body) => page.Page.EvaluateAsync<int>(
        "async ([path, body]) => (await fetch(path, { method: 'POST', headers: { 'Content-Type': 'application/json' }, body })).status", new[] { path, body });

    private async Task CheckNothingLostAsync()
    {
        foreach (var column in (await comparison.SnapshotAsync())["columns"]!.AsArray())
        {
            Assert.Equal((0, 0), ((int)column!["lost"]!, (int)column["recordedTwice"]!));
        }
    }

    /// <summary>How long nobody has led so far, in each cluster.</summary>
    private async Task<double[]> VacantAsync() =>
        [.. (await comparison.SnapshotAsync())["columns"]!.AsArray().Select(column => (double)column!["withoutLeaderSeconds"]!)];

    private async Task<ComparisonView> OpenAsync(WatchedPage view)
    {
        var page = new ComparisonView(view);
        await page.GoAsync(_address);
        return page;
    }
}
