using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Failover.BrowserTests.Support;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>Raft elections, leases and the majority on the comparison's page, with two real clusters.</summary>
[Collection<ComparisonProgram>]
public sealed class ElectionTests(Chromium chromium, ComparisonProgram comparison) : IAsyncLifetime
{
    private const int CampaignBegan = 4060, Voted = 4062, RoundEnded = 4064, Elected = 4065, HeartbeatReceived = 4067;

    /// <summary>More than can have been assigned before the outage.</summary>
    private const int TasksAfterRecovery = 50;

    private WatchedPage _view = null!;
    private ComparisonView _page = null!;

    public async ValueTask InitializeAsync()
    {
        _view = await chromium.OpenAsync(1280, height: 800);
        _page = new ComparisonView(_view);
        await _page.OpenIdleAsync(await comparison.AddressAsync());
    }

    public ValueTask DisposeAsync() => _view?.DisposeAsync() ?? ValueTask.CompletedTask;

    [CiFact]
    public Task The_replay_after_a_freeze_agrees_with_the_logs_of_the_members() => CheckReplayAsync("hang-coordinator", "Pre-vote");

    [LongFact]
    public Task The_replay_after_a_crash_agrees_with_the_logs_of_the_members() => CheckReplayAsync("kill-coordinator", "Detection");

    [CiFact]
    public async Task Without_a_majority_nobody_leads_and_work_resumes_afterwards()
    {
        await _page.HoldFaultsAsync();
        await _page.RunAsync("lose-majority");

        await Expect(_page.Page.Locator(".leader.nobody")).ToHaveCountAsync(2);
        await Expect(_page.Page.Locator(".members .hurt")).ToHaveCountAsync(4);

        // By now, both the lease and any election would long have ended.
        var before = await WaitForAsync(column => (double)column["vacantSeconds"]! > 1);
        var during = await WaitForAsync(column => (double)column["vacantSeconds"]! > 4);
        Assert.Equal(before.Select(column => (long)column["done"]!), during.Select(column => (long)column["done"]!));
        Assert.All(during, column => Assert.Equal((null, null, null), (column["leader"], column["request"], column["replay"])));
        await _view.ScreenshotAsync("lesson-majority-lost");

        await _page.EndFaultAsync();
        await _page.SettleAsync();

        // The backlog includes that of earlier tests, and how soon it is cleared depends on the machine.
        var done = during.ToDictionary(column => (string)column["mode"]!, column => (long)column["done"]!);
        var after = await WaitForAsync(column => (long)column["done"]! > done[(string)column["mode"]!] + TasksAfterRecovery);
        Assert.All(after, column => Assert.Equal((0, 0), ((int)column["lost"]!, (int)column["recordedTwice"]!)));
        await _view.ScreenshotAsync("lesson-majority-regained");
        await _page.OpenReplayAsync();
        await Expect(_page.Page.Locator("#phases")).ToContainTextAsync(new Regex("No majority.*Repair.*Majority.*Result"));
        _view.AssertClean();
    }

    [LongTheory]
    [InlineData("hang-leader")]
    [InlineData("cut-leader")]
    public async Task The_lease_counts_down_before_a_successor_is_promoted(string fault)
    {
        // The plot begins before the fault, so it can also show a failover of the previous test.
        var term = (long)(await comparison.SnapshotAsync())["columns"]![0]!["term"]!;
        await _page.RunAsync(fault, 60);

        await Expect(_page.Automatic.Locator(".countdown:visible")).ToHaveTextAsync(new Regex(@"^[01]\.\d sleft on n\d’s\slease$"));
        await _view.ScreenshotAsync($"lesson-countdown-{fault}");
        var lanes = await WaitForAsync(column =>
            (string)column["mode"]! != "automatic" || column["experiment"]!["led"]!.AsArray().Any(led => (long)led!["term"]! > term));

        // Times are seconds ago. A late renewal starts a new series, so one leader may have several.
        var (leases, led) = (lanes[0]["experiment"]!["leases"]!.AsArray(), lanes[0]["experiment"]!["led"]!.AsArray());
        var last = leases.Last(lease => (double)lease!["from"]! > (double)led[^2]!["to"]!)!;
        Assert.True((double)last["expires"]! > (double)led[^1]!["from"]!, $"{leases.ToJsonString()} {led.ToJsonString()}");
        await _page.EndFaultAsync();
        await _page.SettleAsync();
    }

    private async Task CheckReplayAsync(string fault, string phase)
    {
        await _page.HoldFaultsAsync();
        await _page.RunAsync(fault);
        var columns = await WaitForAsync(column => column["replay"] is not null);
        await Expect(_page.Page.Locator(".plot .electing")).Not.ToHaveCountAsync(0);

        await _page.OpenReplayAsync();
        await Expect(_page.Page.Locator("#replay-about")).Not.ToContainTextAsync("Step 1 of");
        await _page.Button("Pause").ClickAsync();
        await Expect(_page.Button("Play")).ToBeVisibleAsync();
        foreach (var column in columns)
        {
            var mode = (string)column["mode"]!;
            var failed = (string)column["members"]!.AsArray().Single(member => (string)member!["state"]! != "running")!["name"]!;
            await _page.Page.Locator($"#replay-clusters [value={mode}]").ClickAsync();
            await Expect(_page.Page.Locator("#phases"))
                .ToContainTextAsync(new Regex($"Failure.*{phase}.*Vote.*Majority.*New term.*Heartbeat"));
            List<string> titles = [];
            await _page.StepThroughAsync(async step =>
            {
                titles.Add((await _page.Page.Locator("#replay-title").TextContentAsync())!);
                Assert.Empty(await _page.LayoutProblemsAsync());
                await _view.ScreenshotAsync($"replay-{fault}-{mode}-{step:00}");
            });
            var duration = TimeSpan.FromMilliseconds((double)column["replay"]!["frames"]!.AsArray()[^1]!["milliseconds"]!);
            await CompareWithLogsAsync(mode, failed, titles, duration);
        }

        await _page.Button("Close").ClickAsync();
        await Expect(_page.Automatic).ToBeVisibleAsync();
        await _page.EndFaultAsync();
        await _page.SettleAsync();
        _view.AssertClean();
    }

    /// <summary>The replay counts the votes that the candidate received. This test counts those that the voters logged.</summary>
    private async Task CompareWithLogsAsync(string mode, string failed, List<string> titles, TimeSpan duration)
    {
        var all = comparison.ReadLogs(mode).Where(line => line.Event["At"] is not null).OrderBy(line => (DateTimeOffset)line.Event["At"]!);
        var lost = all.Last(line => line.Member == failed && (int)line.Event["EventId"]!["Id"]! == Elected).Event;
        var logs = all.Where(line => (long?)line.Event["RaftTerm"] > (long)lost["RaftTerm"]!)
            .ToLookup(line => (int)line.Event["EventId"]!["Id"]!);
        var heartbeat = logs[HeartbeatReceived].First().Event;
        var term = (long)heartbeat["RaftTerm"]!;
        var winner = logs[Elected].Single(IsInTerm).Member;
        var counted = ((string)logs[RoundEnded].Last(line => IsVote(line) && line.Member == winner).Event["GrantedBy"]!).Split(", ");
        var voters = logs[Voted].Where(line => IsVote(line) && (string?)line.Event["Candidate"] == winner)
            .Where(line => (string?)line.Event["Result"] == "Granted")
            .Select(line => line.Member);

        Assert.Equal($"{failed} is the coordinator", titles[0]);
        Assert.Equal($"Why {winner} won", titles[^1]);
        Assert.Contains($"{winner} is the coordinator in Raft term {term}", titles);
        await Expect(_page.Page.Locator("#raft-fact b")).ToHaveTextAsync($"{term}");
        await Expect(_page.Page.Locator("#vote-fact .yes")).ToHaveTextAsync(counted.Select(member => $"{member} ✓"));
        Assert.All(counted.Skip(1), voter => Assert.Contains(voter, voters));
        Assert.All(counted.Skip(1), voter => Assert.Contains($"{voter} votes for {winner}", titles));

        await Expect(_page.Page.Locator($"#cluster [data-member={winner}] .log .entry")).Not.ToHaveCountAsync(0);

        // On a busy machine, a timer can also expire before the fault. The replay rightly omits that campaign.
        // It also omits those that began after the winner had taken office.
        var elected = (DateTimeOffset)logs[Elected].Single(IsInTerm).Event["At"]!;
        var campaigns = logs[CampaignBegan].Select(line => (DateTimeOffset)line.Event["At"]!).Where(at => at < elected)
            .Select(at => (DateTimeOffset)heartbeat["At"]! - at).ToArray();
        Assert.True(
            campaigns.Count(age => age > TimeSpan.Zero && age <= duration) > 1
            == titles.Count(title => Regex.IsMatch(title, "expires|candidate|tries|more round")) > 1,
            $"Before the first heartbeat: fault {duration}, campaigns {string.Join(", ", campaigns)}. Replay: {string.Join(" | ", titles)}");

        bool IsInTerm((string Member, JsonNode Event) line) => (long)line.Event["RaftTerm"]! == term;

        bool IsVote((string Member, JsonNode Event) line) => IsInTerm(line) && (string?)line.Event["Round"] == "Vote";
    }

    /// <summary>Waits until both clusters meet a condition, and returns them.</summary>
    private async Task<JsonNode[]> WaitForAsync(Func<JsonNode, bool> condition)
    {
        var began = TimeProvider.System.GetTimestamp();
        while (true)
        {
            JsonNode[] columns = [.. (await comparison.SnapshotAsync())["columns"]!.AsArray().OfType<JsonNode>()];
            if (columns.All(condition))
            {
                return columns;
            }

            Assert.True(
                TimeProvider.System.GetElapsedTime(began).TotalMilliseconds < Chromium.TimeoutMs, string.Join<JsonNode>('\n', columns));
            await Task.Delay(TimeSpan.FromMilliseconds(200), TimeProvider.System, TestContext.Current.CancellationToken);
        }
    }
}
