using System.Text.Json.Nodes;
using Failover.BrowserTests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>What an open dashboard shows and announces when a member stops.</summary>
public sealed class LiveUpdateTests(Chromium chromium)
{
    private const string Automatic = "export-0001";

    [Fact]
    public async Task A_failover_is_announced_and_an_unchanged_status_is_not()
    {
        chromium.Require();
        await using var fleet = new Fleet(applications: 3, elections: 1, billing: 0);
        await fleet.StartAsync();
        await using var view = await chromium.OpenAsync();
        await view.GoAsync(fleet.Address);
        await Announcements.RecordAsync(view.Page);

        // The page reads one overview at a time, so it has rendered the first when it requests the second.
        await view.Page.WaitForRequestAsync("**/overview*");
        await view.Page.WaitForRequestAsync("**/overview*");
        Assert.DoesNotContain("Live from n1", await Announcements.TakeAsync(view.Page));

        // Running clocks would fill a screen reader's event queue.
        Assert.DoesNotMatch(@"\d s\b", await view.Page.Locator("#members").AriaSnapshotAsync());
        Assert.DoesNotMatch(@"\d s\b", await view.Page.Locator("td.duration").AriaSnapshotAsync());

        var successor = await FailOverAsync(fleet, leader => fleet.Members.StopAsync(leader));

        var expected = $"{successor} leads {Automatic}";
        await Expect(view.Page.Locator("#announcer")).ToContainTextAsync(expected);
        Assert.Single(await Announcements.TakeAsync(view.Page), text => text.Contains(expected, StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_short_vacancy_is_three_pixels_wide_and_a_set_has_no_timeline()
    {
        chromium.Require();
        await using var fleet = new Fleet(applications: 3, elections: 1, billing: 0) { Partitions = 2 };
        await fleet.StartAsync();
        await FailOverAsync(fleet, fleet.CrashAsync);
        await using var view = await chromium.OpenAsync();
        await view.Page.RouteAsync("**/overview*", BackdateFirstTermAsync);
        await view.GoAsync(fleet.Address);
        await view.Page.Locator("#times-window").SelectOptionAsync("1 day");
        var timeline = new OperatorPage(view).Row(Automatic).Locator(".sparkline");
        await Expect(timeline).ToContainTextAsync("No leader");

        var pixels = await timeline.EvaluateAsync<int>("""
            svg => {
              const { left, top, width, height } = svg.getBoundingClientRect();
              const row = Array.from({ length: width + 1 }, (_, x) => document.elementFromPoint(left + x, top + height / 2));
              return row.filter(shape => shape.matches('rect') && shape.textContent.startsWith('No leader')).length;
            }
            """);

        await view.ScreenshotAsync("short-vacancy");
        Assert.InRange(pixels, 3, int.MaxValue);
        Assert.Empty(await view.Page.Locator(".set .timeline").InnerHTMLAsync());
        await view.Page.UnrouteAllAsync(new() { Behavior = UnrouteBehavior.IgnoreErrors });
    }

    [Fact]
    public async Task The_timeline_has_a_red_mark_for_a_crash_or_a_missing_successor_but_not_for_a_handover()
    {
        chromium.Require();
        await using var fleet = new Fleet(applications: 3, elections: 1, billing: 0);
        await fleet.StartAsync();
        await using var view = await chromium.OpenAsync();
        await view.GoAsync(fleet.Address);
        var timeline = new OperatorPage(view).Row(Automatic).Locator(".sparkline");

        await FailOverAsync(fleet, leader => fleet.Members.StopAsync(leader));
        await Expect(timeline.Locator(".handover-mark")).ToHaveCountAsync(1);
        await Expect(timeline.Locator(".gap-mark")).ToHaveCountAsync(0);

        var last = await FailOverAsync(fleet, fleet.CrashAsync);
        await Expect(timeline.Locator(".gap-mark")).ToHaveCountAsync(1);
        await Expect(timeline.Locator(".handover-mark")).ToHaveCountAsync(1);
        await view.ScreenshotAsync("handover-and-crash");

        await fleet.Members.StopAsync(last);
        await Expect(timeline.Locator(".gap-mark")).ToHaveCountAsync(2);
    }

    [Fact]
    public async Task The_drain_dialog_states_that_the_successor_waits_for_the_work_to_stop()
    {
        chromium.Require();
        await using var fleet = new Fleet(applications: 3, elections: 1, billing: 0);
        await fleet.StartAsync();
        await using var view = await chromium.OpenAsync();
        await view.GoAsync(fleet.Address);
        var page = new OperatorPage(view);

        await page.OpenDialogAsync("drain", fleet.Operations.FindElection(Automatic)!.Leader!.Member);

        await Expect(page.Dialog).ToContainTextAsync($"Another candidate takes over {Automatic} once the leader has stopped its work.");
        await view.ScreenshotAsync("drain-automatic", fullPage: false);
    }

    [Fact]
    public async Task The_approval_dialog_marks_a_stopped_standby_and_keeps_it_selectable()
    {
        chromium.Require();
        await using var fleet = new Fleet(applications: 3, elections: 1, billing: 1);
        await fleet.StartAsync();
        await fleet.OpenRequestsAsync();
        var proposed = fleet.Operations.FindElection("billing-01")!.Request!.Candidate!.Value.Member;
        var standby = proposed == "app-02" ? "app-03" : "app-02";
        await using var view = await chromium.OpenAsync();
        await view.GoAsync(fleet.Address);
        var page = new OperatorPage(view);
        var option = page.Dialog.Locator($"option[value={standby}]");
        await page.OpenDialogAsync("approve");

        await fleet.Members.StopAsync(standby);
        await Expect(option).ToHaveTextAsync($"{standby} (no longer a candidate)");

        await view.Page.Keyboard.PressAsync("Escape");
        await page.OpenDialogAsync("approve");
        Assert.Equal($"{standby} (no longer a candidate)", await option.TextContentAsync());
        await Expect(option).ToBeEnabledAsync();
        await page.ChooseAsync("Candidate", standby);
        await view.ScreenshotAsync("stopped-standby", fullPage: false);

        await fleet.RejoinAsync(standby);
        await Expect(option).ToHaveTextAsync($"{standby} (rank 2)");
        await Expect(page.Dialog.Locator("select")).ToHaveValueAsync(standby);
        view.AssertClean();
    }

    /// <summary>Stops the leader, and returns its successor.</summary>
    private static async Task<string> FailOverAsync(Fleet fleet, Func<string, Task> stop)
    {
        var before = fleet.Operations.FindElection(Automatic)!;
        await stop(before.Leader!.Member);

        // WaitForLeaderAsync would throw during the vacancy, because the witnesses do not register the election.
        await Eventually.TrueAsync(() => fleet.Operations.FindElection(Automatic)!.Term > before.Term);
        return fleet.Operations.FindElection(Automatic)!.Leader!.Member;
    }

    /// <summary>Makes the election old, because the timeline of a new one spans only seconds.</summary>
    private static async Task BackdateFirstTermAsync(IRoute route)
    {
        // Without the page's If-None-Match header, every response has a body.
        var response = await route.FetchAsync(new() { Headers = [new("Accept", "application/json")] });
        var overview = JsonNode.Parse(await response.TextAsync())!;
        var election = overview["rows"]!.AsArray().Select(row => row!["election"]).Single(found => found is not null)!;
        election["history"]![0]!["at"] = DateTimeOffset.UnixEpoch;
        await route.FulfillAsync(new() { Response = response, Body = overview.ToJsonString() });
    }
}
