using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Comparison.Faults;
using Failover.BrowserTests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>Lessons in real time, with two clusters and phones in browsers.</summary>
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
    private SimulatedPhones _class = null!;

    private ILocator HasLeader => _page.Approval.Locator(".leader:not(.nobody)");

    public async ValueTask InitializeAsync()
    {
        chromium.Require();
        var address = await comparison.AddressAsync();
        _projector = await chromium.OpenAsync(1280, height: 800);
        _page = new ComparisonView(_projector);
        _class = new SimulatedPhones(comparison.Phones.Address);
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

        if (_class is not null)
        {
            await _class.DisposeAsync();
        }
    }

    /// <summary>Also records the snapshots that <see cref="LessonPageTests"/> replays: see <see cref="RecordedLesson"/>.</summary>
    [LongFact]
    public async Task Run_and_Next_lead_a_full_room_through_the_lesson()
    {
        await _class.JoinAsync(comparison.Phones.Code, count: 100);
        await PlayPathAsync();

        await _page.RunAsync("kill-coordinator");
        await FinishAsync("coordinator crash");
        await _page.RunAsync("lose-majority");
        await _page.SettleAsync();
        await InspectAsync("majority");

        Assert.Empty(_problems);
        _projector.AssertNoFault();
    }

    /// <summary>The control for the CPU usage that the test with a full room prints.</summary>
    [LongFact]
    public async Task Run_and_Next_lead_two_phones_through_the_lesson()
    {
        await PlayPathAsync();

        Assert.Empty(_problems);
    }

    [LongFact]
    public async Task A_class_that_rejects_every_candidate_promotes_one_or_starts_over()
    {
        var choice = _page.Page.Locator(".request.seat");
        await RejectAllAsync(choice);
        await Expect(_page.Page.Locator("#run")).ToBeDisabledAsync();
        await Expect(choice).ToContainTextAsync(new Regex(@"The class rejected n\d, n\d and n\d\."));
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

    [CiFact]
    public async Task A_rejection_is_still_shown_after_the_teacher_has_approved_the_next_candidate()
    {
        var phone = _phones[0].Page;
        await _page.RunAsync("kill-leader");

        var rejected = await RejectCandidateAsync();

        await Expect(_page.Request.Locator(".votes")).ToContainTextAsync($"The class rejected {rejected}.");
        await Expect(phone.Locator("section:not([hidden]) .rejections")).ToHaveTextAsync($"The class rejected {rejected}.");
        await Expect(_page.Page.Locator("#story")).ToContainTextAsync($"to promote {rejected} was rejected");
        await ComparisonView.VoteUntilAsync([_phones[1]], "reject", _page.Request.GetByText("1 reject; 2 of 2 needed"));
        await _page.ApproveUntilAsync(HasLeader);
        await _page.SettleAsync();

        await Expect(phone.Locator("#outcomes")).ToContainTextAsync(
            new Regex($@"n\d was promoted.*The class rejected {rejected}\.You voted to reject {rejected} after"));
        await _page.Page.Locator("#report").ClickAsync();
        await Expect(_page.Page.Locator("#today tbody tr").Last).ToContainTextAsync("0 approve, 2 reject, 0 wait");
    }

    [CiFact]
    public async Task One_vote_of_three_decides_nothing_while_the_other_phones_sleep_or_reload()
    {
        await JoinAsync();
        var (present, votes) = (_page.Page.Locator("#phones span"), _page.Request.Locator(".votes"));
        var (sleeping, reloading) = (_phones[1], _phones[2]);
        await Expect(present).ToContainTextAsync("3 phones");
        await _page.RunAsync("kill-leader");
        await ComparisonView.VoteUntilAsync([_phones[0]], "approve", votes.GetByText("1 approve, 0 reject; 2 of 3 needed"));

        // The blank page extends the moment of a reload in which the phone has no connection.
        await sleeping.Page.CloseAsync();
        await reloading.Page.GotoAsync("about:blank");

        await Expect(present).ToContainTextAsync("1 phone");
        await Expect(votes).ToContainTextAsync("2 of 3 needed");

        await reloading.Page.GotoAsync(comparison.ScannedAddress);

        await Expect(present).ToContainTextAsync("2 phones");
        await Expect(votes).ToContainTextAsync("2 of 3 needed");
        await CheckNarrowAsync(_projector, "vote-projector");
        await CheckNarrowAsync(_phones[0], "vote-phone");
        await ComparisonView.VoteUntilAsync([_phones[0], reloading], "approve", HasLeader);
        await _page.SettleAsync();
    }

    [LongFact]
    public async Task Only_a_phone_that_voted_on_a_revised_request_must_vote_again()
    {
        await _page.HoldFaultsAsync();
        await _page.RunAsync("stop-leader");
        await ComparisonView.VoteUntilAsync([_phones[0]], "approve", _page.Request.GetByText("1 approve, 0 reject; 2 of 2 needed"));

        // The restarted leader is a new candidate, which revises the request.
        await _page.EndFaultAsync();

        await Expect(_phones[0].Page.GetByText("Vote again")).ToBeVisibleAsync();
        await Expect(_phones[1].Page.GetByText("Vote again")).ToBeHiddenAsync();
        await _phones[0].ScreenshotAsync("vote-again-phone");
        await ComparisonView.VoteUntilAsync(_phones, "approve", HasLeader);
        await _page.SettleAsync();
    }

    [LongTheory]
    [InlineData("kill-leader", "The leader had crashed", "Right: it had crashed")]
    [InlineData("hang-leader", "The leader was frozen", "Right: due back after 120 s")]
    [InlineData("cut-leader", "The leader was partitioned", "Right: due back after 120 s")]
    public async Task A_surprise_is_hidden_until_the_class_has_decided(string fault, string revealed, string verdict)
    {
        await _page.InjectAsync(fault, """{ "seconds": 120, "isSecret": true }""");
        await Expect(_page.Automatic.Locator(".cover")).ToBeVisibleAsync();
        await Expect(_page.Approval.Locator(".members .hurt")).ToContainTextAsync("unresponsive");
        foreach (var card in new[] { _page.Request, _phones[0].Page.Locator("section:not([hidden])") })
        {
            await Expect(card.Locator(".verdict")).ToContainTextAsync("The cluster has lost contact with");
        }

        await ComparisonView.VoteUntilAsync(_phones, "approve", HasLeader);

        await Expect(_page.Page.Locator("#question")).ToHaveTextAsync(revealed);
        await Expect(_phones[0].Page.Locator("#outcomes")).ToContainTextAsync(new Regex(@"n\d was promoted.*You voted to approve"));
        await _page.EndFaultAsync();
        await _page.SettleAsync();

        await Expect(_page.Approval.Locator(".verdict")).ToHaveTextAsync(verdict);
        await Expect(_page.Page.Locator("#about")).ToContainTextAsync(new Regex(@"Surprise: .+, 120\ss, ended early"));
        await Expect(_page.Page.Locator("#lesson")).ToContainTextAsync(new Regex("evidence was (not )?enough to decide"));
        await Expect(_phones[0].Page.Locator("#outcomes")).Not.ToContainTextAsync("false promotion");
        await _page.Page.Locator("#report").ClickAsync();
        await Expect(_page.Page.Locator("#today tbody tr").Last).ToContainTextAsync(new Regex($"{verdict}.*2 approve, 0 reject"));
    }

    /// <summary>On a busy machine, the frozen leader can be away for too long before the test ends the fault.</summary>
    [CiTheory]
    [InlineData("kill-leader", "wait", "Wrong: it had crashed")]
    [InlineData("hang-leader", "reject", "No verdict: fault ended early|Wrong: away for over 30 s")]
    public async Task A_class_that_promotes_no_successor_gets_a_result_when_the_teacher_ends_a_surprise(
        string fault, string vote, string verdict)
    {
        await _page.InjectAsync(fault, """{ "seconds": 600, "isSecret": true }""");
        await (vote == "wait"
            ? VoteUntilAsync(_ => vote, _page.Request.GetByText("The class waits"))
            : RejectCandidateAsync());
        await Expect(_phones[0].Page.Locator("main")).Not.ToContainTextAsync(new Regex("Right|Wrong"));

        await _page.EndFaultAsync();

        await Expect(HasLeader).ToBeVisibleAsync();
        await _page.SettleAsync();
        await Expect(_page.Approval.Locator(".verdict")).ToHaveTextAsync(new Regex(verdict));
        await Expect(_phones[0].Page.Locator("#outcomes article").Last).ToContainTextAsync(new Regex(verdict));
        await CheckNarrowAsync(_phones[0], $"verdict-{fault}-phone");
        await CheckNarrowAsync(_projector, $"verdict-{fault}");
        await _page.Page.Locator("#report").ClickAsync();
        await _page.Page.GetByText("Assumptions and measurements").ClickAsync();
        await Expect(_page.Page.Locator("#today tbody tr").Last).ToContainTextAsync(new Regex(verdict));
        await CheckNarrowAsync(_projector, $"verdict-{fault}-report");
    }

    /// <summary>Checks that a page fits a phone and half a screen in both themes, and saves a screenshot of each.</summary>
    private static async Task CheckNarrowAsync(WatchedPage view, string name)
    {
        foreach (var width in (int[])[360, 960])
        {
            foreach (var scheme in (ColorScheme[])[ColorScheme.Light, ColorScheme.Dark])
            {
                await view.ShowOnAsync(width, 800, scheme);
                await view.ScreenshotAsync($"lesson-{name}-{width}-{scheme}");
                Assert.InRange(await view.Page.EvaluateAsync<int>("() => document.documentElement.scrollWidth"), 0, width);
            }
        }
    }

    private async Task PlayPathAsync()
    {
        await StartOverAsync();
        var (began, cpuBefore) = (TimeProvider.System.GetTimestamp(), comparison.ProcessorTime);
        await InspectAsync("ready");
        await PlayCrashAsync();
        await PlayFreezeAsync();
        await PlayFencingAsync(LessonPath.WithoutFence, "fence off", "done twice");
        await PlayFencingAsync(LessonPath.WithFence, "fence on", "so it was rejected");

        await NextAsync(FaultCatalog.Of(FaultKind.CutLeader), "partition");
        await _page.StartAsync();
        await VoteUntilAsync(_ => "approve", _page.Next);
        await FinishAsync("partition");

        await NextAsync(FaultCatalog.Of(FaultKind.HangCoordinator), "coordinator");
        await _page.StartAsync();
        await FinishAsync("coordinator");

        await PlaySurpriseAsync();
        var (cpu, elapsed) = (comparison.ProcessorTime - cpuBefore, TimeProvider.System.GetElapsedTime(began));
        var last = await comparison.SnapshotAsync();
        var results = last["results"]!.AsArray();
        TestContext.Current.TestOutputHelper!.WriteLine(
            $"{Phones + _class.Count} phones: {cpu.TotalSeconds:F1} s of CPU time in {elapsed.TotalSeconds:F0} s, " +
            $"{cpu / elapsed:F3} cores; {results.Count(result => (bool)result!["isDisturbed"]!)} of {results.Count} experiments " +
            $"disturbed; {last["unasked"]} leaders lost without a fault");

        await _page.Next.ClickAsync();
        await Expect(_page.Page.Locator("#totals")).ToContainTextAsync("The class today");
        await _projector.ScreenshotAsync("path-report");
        await _projector.Role(AriaRole.Link, "Back to the experiments").ClickAsync();
        await Expect(_page.Next).ToHaveTextAsync("Next: Report →");
    }

    private async Task PlayCrashAsync()
    {
        await PredictAsync(LessonPath.Steps[0], "crash");
        await _page.StartAsync();

        // A class discusses for half a minute, which is much longer than the fault's minimum duration.
        await Expect(_page.Approval.Locator(".result .figure")).ToHaveTextAsync(new Regex(@"^[3-9]\d s$"));
        await Expect(_page.Approval.Locator(".members .hurt")).ToContainTextAsync("down");
        await InspectAsync("crash request");
        await VoteUntilAsync(_ => "approve", _page.Next);
        await InspectAsync("crash rejoining");
        await FinishAsync("crash");
    }

    /// <summary>The class is tied, so the teacher decides, with a double click.</summary>
    private async Task PlayFreezeAsync()
    {
        await NextAsync(FaultCatalog.Of(FaultKind.HangLeader), "freeze");
        await _page.SelectDurationAsync(60);
        await _page.StartAsync();
        await Expect(_page.Automatic.Locator(".countdown:visible").Or(_page.Request).First).ToBeVisibleAsync();
        await InspectAsync("countdown");
        await VoteUntilAsync(index => index % 2 == 0 ? "approve" : "reject", _page.Request.GetByText("The vote is tied"));
        await InspectAsync("tie");
        await _page.Request.Locator(".approve").DblClickAsync();
        await _page.ApproveUntilAsync(HasLeader);
        await _page.EndFaultAsync();
        await FinishAsync("freeze");
    }

    /// <summary>Repeats the freeze, because on a busy machine the successor can be late, or no write may be pending.</summary>
    private async Task PlayFencingAsync(FaultInfo step, string name, string conclusion)
    {
        await NextAsync(step, name);
        for (var tries = 1; ; tries++)
        {
            await _page.StartAsync();
            await VoteUntilAsync(_ => "wait", _page.Next.Or(_page.Page.Locator("main:has(#run[aria-pressed=false]) .request")).First);
            await FinishAsync(name);
            if (await _phones[0].Page.Locator("#prediction").GetByText(conclusion).IsVisibleAsync())
            {
                return;
            }

            Assert.True(tries < MaxFreezes, "No freeze caused a late write.");
            await _page.SelectAsync(step.Key);
        }
    }

    private async Task PlaySurpriseAsync()
    {
        await NextAsync(Surprise.Info, "surprise");
        await _page.StartAsync();
        await Expect(_page.Request).ToBeVisibleAsync();
        await InspectAsync("surprise request");
        await VoteUntilAsync(_ => "approve", HasLeader);
        await _page.EndFaultAsync();
        await FinishAsync("surprise");
    }

    /// <summary>Clicks Next and reloads the page, which must then show the step.</summary>
    private async Task NextAsync(FaultInfo step, string name)
    {
        await _page.Next.ClickAsync();
        await Expect(_page.Page.Locator("#question")).ToHaveTextAsync(step.Asks);
        await _page.Page.ReloadAsync();
        await PredictAsync(step, name);
    }

    private async Task PredictAsync(FaultInfo step, string name)
    {
        await Expect(_page.Page.Locator("#question")).ToHaveTextAsync(step.Asks);
        foreach (var (index, phone) in _phones.Index())
        {
            await Expect(phone.Page.Locator("#prediction h2")).ToHaveTextAsync(step.Asks);
            await ComparisonView.ClickIfPresentAsync(phone.Page.Locator($".guess button:nth-last-child({index + 1})"));
        }

        await _class.PredictAsync(step.Key);
        var counts = step.IsYesOrNo ? _page.Page.Locator("#answers b") : _page.Approval.Locator(".guesses b");
        await Eventually.TrueAsync(
            "the projector shows all predictions",
            async () => (await counts.AllTextContentsAsync()).Sum(int.Parse) == Phones + _class.Count);
        await InspectAsync($"{name} question");
    }

    /// <summary>Lets all phones vote until an element is visible. A new revision of the request needs new votes.</summary>
    private Task VoteUntilAsync(Func<int, string> choose, ILocator done) => Eventually.TrueAsync("the votes have an effect", async () =>
    {
        await _class.VoteAsync(choose);
        foreach (var (index, phone) in _phones.Index())
        {
            await ComparisonView.ClickIfPresentAsync(
                phone.Page.Locator($"section:not([hidden]) .buttons:not([hidden]) .{choose(index)}:not([aria-pressed=true])"));
        }

        await Task.Delay(TimeSpan.FromMilliseconds(300), TimeProvider.System, TestContext.Current.CancellationToken);
        return await done.IsVisibleAsync();
    });

    private async Task JoinAsync()
    {
        var phone = await chromium.OpenAsync(390, height: 844);
        await phone.Page.GotoAsync(comparison.ScannedAddress);
        _phones.Add(phone);
    }

    /// <summary>Checks the layout, and records what the projector and a phone receive.</summary>
    private async Task InspectAsync(string name)
    {
        var phone = await _phones[0].Page.EvaluateAsync<string>("() => localStorage.getItem('phone')");
        var states = await Task.WhenAll(comparison.SnapshotAsync(), comparison.PhoneStateAsync(phone));
        (states[0]["phone"], _snapshots[name]) = (states[1], states[0]);
        RecordedLesson.Save(_snapshots);
        _problems.AddRange((await _page.LayoutProblemsAsync()).Select(problem => $"{name}: {problem}"));
        await _projector.ScreenshotAsync($"path-{_snapshots.Count:00}-{name}");
        await _phones[0].ScreenshotAsync($"path-{_snapshots.Count:00}-{name}-phone");
    }

    /// <summary>Waits for the conclusion, and until the next experiment can start.</summary>
    private async Task FinishAsync(string name)
    {
        await _page.SettleAsync();
        await Expect(_page.Next).ToBeVisibleAsync();
        await InspectAsync(name);
    }

    private async Task StartOverAsync()
    {
        await _page.StartOverAsync();
        await Expect(_page.Page.Locator("#hint")).ToContainTextAsync("were reset");
        await Expect(_page.Page.Locator("#results tbody th")).ToHaveCountAsync(0);
    }

    /// <summary>Lets the phones reject one candidate. They vote again if the request is revised, but not on the next candidate.</summary>
    private async Task<string> RejectCandidateAsync()
    {
        var question = _page.Request.Locator("h3", new() { HasText = "Promote" });
        var first = (await question.TextContentAsync())!;
        await Eventually.TrueAsync("the next candidate is proposed", async () =>
        {
            foreach (var phone in _phones)
            {
                await ComparisonView.ClickIfPresentAsync(
                    phone.Page.Locator("section:not([hidden])", new() { HasText = first }).Locator(".buttons:not([hidden]) .reject"));
            }

            return await question.Filter(new() { HasNotText = first }).IsVisibleAsync();
        });
        return Regex.Match(first, @"n\d").Value;
    }

    /// <summary>Stops the leader, and lets the phones reject each candidate, including the old leader after its restart.</summary>
    private async Task RejectAllAsync(ILocator choice)
    {
        await _page.RunAsync("stop-leader");
        await ComparisonView.VoteUntilAsync(_phones, "reject", choice.Locator("button").Nth(Members - 1));
        await Expect(_page.Active).ToHaveCountAsync(0);
    }
}
