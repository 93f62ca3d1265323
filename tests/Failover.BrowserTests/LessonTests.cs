using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Failover.BrowserTests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>Lessons in real time, with two clusters and up to three phones.</summary>
[Collection<ComparisonProgram>]
public sealed class LessonTests(Chromium chromium, ComparisonProgram comparison) : IAsyncLifetime
{
    private const int Phones = 2;
    private const int Members = 3;
    private const int MaxFreezes = 20;

    private readonly List<WatchedPage> _phones = [];
    private readonly JsonObject _snapshots = [];
    private readonly List<string> _problems = [];
    private WatchedPage _projector = null!;
    private ComparisonView _page = null!;

    private ILocator HasLeader => _page.Approval.Locator(".leader:not(.nobody)");

    public async ValueTask InitializeAsync()
    {
        chromium.Require();
        var address = await comparison.AddressAsync();
        _projector = await chromium.OpenAsync(1280, height: 800);
        _page = new ComparisonView(_projector);
        await _page.OpenIdleAsync(address);
        for (var i = 0; i < Phones; i++)
        {
            await JoinAsync();
        }

        await Expect(_page.Page.Locator("#phones")).ToContainTextAsync($"{Phones} phones");
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var view in _phones.Append(_projector).OfType<WatchedPage>())
        {
            await view.DisposeAsync();
        }
    }

    /// <summary>Also records the snapshots that <see cref="LessonPageTests"/> replays: see <see cref="RecordedLesson"/>.</summary>
    [MoreFact]
    public async Task In_a_lesson_of_twelve_experiments_no_text_overlaps_or_is_cut_off()
    {
        await StartOverAsync();
        await InspectAsync("ready");
        foreach (var (phone, index) in _phones.Select((phone, index) => (phone.Page, index)))
        {
            await phone.Locator("[name=automatic]").Nth(1 + index).ClickAsync();
            await phone.Locator("[name=approval]").Last.ClickAsync();
        }

        await Expect(_page.Approval.Locator(".guesses b").Last).ToHaveTextAsync($"{Phones}");
        await InspectAsync("predictions");

        // The operator needs a few seconds to react, as in a classroom.
        await _page.StartAsync();
        await Expect(_page.Approval.Locator(".result .figure")).ToHaveTextAsync(new Regex(@"^([5-9]\.\d|\d\d+) s$"));
        await InspectAsync("crash request");
        await _page.ApproveUntilAsync(HasLeader);
        await FinishAsync("crash", waitsForAftermath: true);

        await _page.RunAsync("hang-leader", 60);
        await Expect(_page.Automatic.Locator(".countdown:visible")).ToContainTextAsync(new Regex(@"^[01]\."));
        await InspectAsync("countdown");
        await TieAsync();
        await _page.ApproveUntilAsync(HasLeader);
        await _page.EndFaultAsync();
        await FinishAsync("freeze");

        // A tie needs an even number of phones, so the third joins late.
        await JoinAsync();
        await _page.SelectAsync("cut-leader");
        foreach (var (index, phone) in _phones.Index())
        {
            await Expect(phone.Page.Locator("#prediction h2")).ToHaveTextAsync("Will there be two leaders?");
            await phone.Page.Locator("[name=answer]").Nth(Math.Min(index, 1)).ClickAsync();
        }

        await Expect(_page.Page.Locator("#lesson")).ToContainTextAsync("So far: 1 yes, 2 no.");
        await InspectAsync("answers");
        await _page.RunAsync("cut-leader", 5);
        await FinishAsync("partition");
        await Expect(_page.Page.Locator("#about")).ToContainTextAsync("2 of 3 predicted it");
        await Expect(_phones[2].Page.Locator("#total")).ToHaveTextAsync("Your total: 1 of 1 prediction right");
        await _phones[0].ScreenshotAsync("lesson-phone-score");
        await _page.RunAsync("flap-leader");
        await FinishAsync("flapping");
        await _page.RunAsync("hang-coordinator");
        await FinishAsync("coordinator", waitsForAftermath: true);
        await _page.RunAsync("kill-coordinator");
        await FinishAsync("coordinator crash", waitsForAftermath: true);
        await _page.RunAsync("lose-majority");
        await FinishAsync("majority", waitsForAftermath: true);

        await _page.RunAsync("stop-leader");
        await ComparisonView.WhichAsync(_page.Request, _page.Idle);
        await InspectAsync("shutdown request");
        await _page.ApproveUntilAsync(HasLeader);
        await _page.EndFaultAsync();
        await FinishAsync("shutdown", waitsForAftermath: true);

        await _page.RunAsync("surprise", 60);
        await Expect(_page.Request).ToBeVisibleAsync();
        await InspectAsync("surprise request");
        await ComparisonView.VoteUntilAsync(_phones, "approve", HasLeader);
        await _page.EndFaultAsync();
        await FinishAsync("surprise", waitsForAftermath: true);

        foreach (var hasFence in new[] { false, true })
        {
            await SetFenceAsync(hasFence);
            await _page.RunAsync("hang-leader", 5);
            await FinishAsync(hasFence ? "fence on" : "fence off", waitsForAftermath: true);
        }

        await _page.RunAsync("hang-writing", 5);
        await FinishAsync("locked");

        foreach (var tab in new[] { "Results", "Event log", "QR code" })
        {
            await _page.Button(tab).ClickAsync();
            _problems.AddRange(await _page.LayoutProblemsAsync());
        }

        Assert.Equal("6–12 of 12", await _page.Page.Locator("#range").TextContentAsync());
        Assert.Empty(_problems);
        _projector.AssertClean();
    }

    [MoreFact]
    public async Task A_class_that_rejects_every_candidate_promotes_one_or_starts_over()
    {
        var choice = _page.Page.Locator(".request.seat");
        await RejectAllAsync(choice);
        await Expect(_page.Page.Locator("#run")).ToBeDisabledAsync();
        Assert.Empty(await _page.LayoutProblemsAsync());
        await choice.Locator("button").First.ClickAsync();
        await Expect(HasLeader).ToBeVisibleAsync();
        await Expect(choice).ToHaveCountAsync(0);

        await _page.SettleAsync();
        await RejectAllAsync(choice);
        await StartOverAsync();
        await Expect(HasLeader).ToBeVisibleAsync();
        _projector.AssertClean();
    }

    [MoreFact]
    public async Task The_votes_already_cast_decide_when_the_other_phones_leave()
    {
        await _page.RunAsync("hang-leader", 60);
        await ComparisonView.VoteUntilAsync([_phones[0]], "approve", _page.Request.GetByText("1 approve, 0 reject; 2 of 2 needed"));

        await _phones[1].Page.CloseAsync();

        await Expect(HasLeader).ToBeVisibleAsync();
        await Expect(_page.Active).ToBeVisibleAsync();
        await _page.EndFaultAsync();
        await _page.SettleAsync();
    }

    [OptInTheory(OptIn.MoreCases)]
    [InlineData("kill-leader", "The leader had crashed", "Right: it had crashed")]
    [InlineData("hang-leader", "The leader was frozen", "Wrong: back within 30 s")]
    [InlineData("cut-leader", "The leader was partitioned", "Wrong: back within 30 s")]
    public async Task A_surprise_is_hidden_until_the_class_has_decided(string fault, string revealed, string verdict)
    {
        const string Post = """
            async path => (await fetch(path, {
              method: 'POST', headers: { 'Content-Type': 'application/json' }, body: '{ "seconds": 120, "isSecret": true }' })).status
            """;
        Assert.Equal(202, await _page.Page.EvaluateAsync<int>(Post, $"faults/{fault}"));
        await Expect(_page.Automatic.Locator(".cover")).ToBeVisibleAsync();
        await Expect(_page.Approval.Locator(".members .hurt")).ToContainTextAsync("unresponsive");
        foreach (var card in new[] { _page.Request, _phones[0].Page.Locator("section:not([hidden])") })
        {
            await Expect(card.Locator(".verdict")).ToContainTextAsync("The cluster has lost contact with");
        }

        await ComparisonView.VoteUntilAsync(_phones, "approve", HasLeader);

        await Expect(_page.Page.Locator("#question")).ToHaveTextAsync(revealed);
        await Expect(_phones[0].Page.Locator("#outcomes")).ToContainTextAsync(new Regex(@"n\d was promoted after .+You voted to approve"));
        await _page.EndFaultAsync();
        await _page.SettleAsync();

        await Expect(_page.Approval.Locator(".verdict")).ToHaveTextAsync(verdict);

        // The result shows the actual duration.
        await Expect(_page.Page.Locator("#about")).ToContainTextAsync(new Regex(@"Surprise: .+, (?!120)\d+\ss"));
        await _page.Page.GotoAsync($"{await comparison.AddressAsync()}/report");
        await Expect(_page.Page.Locator("#today tbody tr").Last).ToContainTextAsync(new Regex($"{verdict}.*2 approve, 0 reject"));
    }

    [MoreFact]
    public async Task Without_the_fence_the_same_freeze_does_work_twice()
    {
        await SetFenceAsync(isOn: false);
        await FreezeUntilAsync(_page.Automatic.Locator(".writes .bad"));
        await Expect(_page.Automatic.Locator(".writes .bad")).ToHaveTextAsync(new Regex(@"^\d+ done twice$"));
        await Expect(_page.Page.Locator("#about")).ToContainTextAsync("No fence");

        await SetFenceAsync(isOn: true);
        await FreezeUntilAsync(_page.Automatic.Locator(".writes .good"));
        await Expect(_page.Automatic.Locator(".writes")).ToHaveTextAsync(new Regex(@"late writes? rejected\s*0 done twice$"));
        await Expect(_page.Page.Locator("#about")).Not.ToContainTextAsync("No fence");
    }

    private async Task JoinAsync()
    {
        // This is the URL in the QR code.
        var phone = await chromium.OpenAsync(390, height: 844);
        await phone.Page.GotoAsync($"{comparison.Phones.Address}#{comparison.Phones.Code}");
        _phones.Add(phone);
    }

    /// <summary>Checks the layout, and records the current snapshot.</summary>
    private async Task InspectAsync(string name)
    {
        _problems.AddRange((await _page.LayoutProblemsAsync()).Select(problem => $"{name}: {problem}"));
        _snapshots[name] = await comparison.SnapshotAsync();
        RecordedLesson.Save(_snapshots);
    }

    /// <summary>Waits for the result, and optionally until a restarted member has rejoined and a late write has arrived.</summary>
    private async Task FinishAsync(string name, bool waitsForAftermath = false)
    {
        await _page.SettleAsync();
        var seconds = waitsForAftermath ? 5.9 : 0.7;
        while ((await comparison.SnapshotAsync())["window"] is { } window
            && (double)window["elapsed"]! < (double)window["faultUntil"]! + seconds)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(200), TimeProvider.System, TestContext.Current.CancellationToken);
        }

        await InspectAsync(name);
    }

    private async Task TieAsync()
    {
        const string Tie = "The vote is tied, 1 to 1. The teacher decides.";
        await ComparisonView.VoteUntilAsync([_phones[0]], "approve", _page.Request.GetByText("1 approve"));
        await ComparisonView.VoteUntilAsync([_phones[1]], "reject", _page.Request.GetByText(Tie));
        await Expect(_phones[0].Page.GetByText(Tie)).ToBeVisibleAsync();
        await InspectAsync("tie");
    }

    private async Task SetFenceAsync(bool isOn)
    {
        await _page.Page.Locator("#fence").SetCheckedAsync(isOn);
        await Expect(_page.Page.Locator("#state", new PageLocatorOptions { HasText = "No fence" })).ToHaveCountAsync(isOn ? 0 : 1);
    }

    private async Task StartOverAsync()
    {
        await _page.Button("Start over").ClickAsync();
        await Expect(_page.Page.Locator("#hint")).ToContainTextAsync("were reset");
        await Expect(_page.Page.Locator("#results tbody th")).ToHaveCountAsync(0);
    }

    /// <summary>Repeats the freeze, because on a busy machine the successor can be late, or no write may be pending.</summary>
    private async Task FreezeUntilAsync(ILocator seen)
    {
        for (var tries = 0; await seen.CountAsync() == 0; tries++)
        {
            Assert.True(tries < MaxFreezes, "No freeze caused a late write.");
            await _page.RunAsync("hang-leader", 5);
            await _page.SettleAsync();
            await Task.Delay(TimeSpan.FromSeconds(1), TimeProvider.System, TestContext.Current.CancellationToken);
        }
    }

    /// <summary>Stops the leader, and lets the phones reject each candidate, including the old leader after its restart.</summary>
    private async Task RejectAllAsync(ILocator choice)
    {
        await _page.RunAsync("stop-leader");
        await ComparisonView.VoteUntilAsync(_phones, "reject", choice.Locator("button").Nth(Members - 1));
        await Expect(_page.Active).ToHaveCountAsync(0);
    }
}
