using System.Text.Json;
using System.Text.Json.Nodes;
using Comparison.Experiments;
using Comparison.Faults;
using Comparison.Serving;
using Failover.BrowserTests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>The lesson's pages, with the recorded snapshots of a real lesson.</summary>
public sealed class LessonPageTests(Chromium chromium) : IAsyncLifetime
{
    private const string Markup = "<img src=x onerror=alert(1)>\"'&<script>alert(2)</script>";
    private const string Rejections = "The class rejected n2.";
    private const string EndedEarly = "Surprise: Partition the leader, 42\u00a0s, ended early";

    private static readonly (int Width, int Height, ColorScheme Scheme)[] Screens =
        [(1280, 800, ColorScheme.Light), (1920, 1080, ColorScheme.Dark), (390, 844, ColorScheme.Light)];

    private static readonly (int Width, int Height, ColorScheme Scheme)[] SmallPhones =
        [(360, 740, ColorScheme.Light), (360, 740, ColorScheme.Dark)];

    /// <summary>Adds the smallest projector and half a screen.</summary>
    private static readonly (int Width, int Height, ColorScheme Scheme)[] AllScreens =
        [.. Screens, (1024, 768, ColorScheme.Light), (960, 1000, ColorScheme.Light), (640, 800, ColorScheme.Light)];

    private readonly JsonObject _lesson = RecordedLesson.Load();
    private WatchedPage _view = null!;
    private ComparisonView _page = null!;

    private JsonNode Last => _lesson.Last().Value!;

    public async ValueTask InitializeAsync()
    {
        _view = await chromium.OpenAsync(1280, height: 800);
        _page = new ComparisonView(_view);
    }

    public ValueTask DisposeAsync() => _view?.DisposeAsync() ?? ValueTask.CompletedTask;

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    public async Task No_text_overlaps_or_is_cut_off_on_any_screen(int clusters)
    {
        await RecordedLesson.OpenAsync(_view.Page);
        List<string> problems = [];
        foreach (var (width, height, scheme) in Screens)
        {
            await _view.ShowOnAsync(width, height, scheme);
            foreach (var (name, snapshot) in _lesson)
            {
                await ShowAsync(clusters == 3 ? RecordedLesson.WithThirdCluster(snapshot!) : snapshot!);
                await CheckAsync($"{width}-{name}");
                if (name == "tie")
                {
                    problems.AddRange(await PageCheck.ProblemsAsync(_view.Page, ComparisonView.Landmarks));
                    await ClickAsync(".request.approval .details", $"{width}-evidence");
                }
            }

            await ClickAsync("#history", $"{width}-history");
            await ClickAsync("#history", $"{width}-current");
            await ClickAsync("#tabs [data-view=results]", $"{width}-results");
            await ClickAsync("#earlier", $"{width}-earlier");
            await ClickAsync("#tabs [data-view=log]", $"{width}-log");
            await ClickAsync("#tabs [data-view=join]", $"{width}-join");
            await ClickAsync("#tabs [data-view=experiment]", $"{width}-experiment");
        }

        Assert.InRange(Last["results"]!.AsArray().Count, 9, int.MaxValue);
        Assert.True(problems.Count == 0, string.Join('\n', problems));
        _view.AssertClean();

        async Task ClickAsync(string selector, string name)
        {
            await ComparisonView.ClickIfPresentAsync(_view.Page.Locator(selector));
            await CheckAsync(name);
        }

        async Task CheckAsync(string name)
        {
            problems.AddRange((await _page.LayoutProblemsAsync()).Select(problem => $"{name}: {problem}"));
            await _view.ScreenshotAsync($"lesson-{clusters}-{name}");
        }
    }

    [Theory]
    [InlineData("coordinator")]
    [InlineData("coordinator crash")]
    [InlineData("majority")]
    public async Task Every_step_of_a_replay_fits_on_any_screen(string experiment)
    {
        await RecordedLesson.OpenAsync(_view.Page);
        await ShowAsync(_lesson[experiment]!);
        await _page.Button("Replay the election").ClickAsync();
        List<string> problems = [.. await PageCheck.ProblemsAsync(_view.Page, ComparisonView.Landmarks)];
        foreach (var (width, height, scheme) in Screens)
        {
            await _view.ShowOnAsync(width, height, scheme);
            await _page.StepThroughAsync(async step =>
            {
                problems.AddRange((await _page.LayoutProblemsAsync()).Select(problem => $"{width}, step {step}: {problem}"));
                await _view.ScreenshotAsync($"replay-{experiment}-{width}-{step:00}");
            });
        }

        Assert.True(problems.Count == 0, string.Join('\n', problems));
        _view.AssertClean();
    }

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    public async Task Rejections_and_a_fault_that_was_ended_early_fit_on_the_projector(int clusters)
    {
        var (request, surprise) = (_lesson["tie"]!, _lesson["surprise"]!);
        request["columns"]![1]!["rejections"] = Rejections;
        var result = surprise["results"]!.AsArray()[^1]!;
        result["title"] = EndedEarly;
        result["modes"]![0]!["verdict"] = new JsonObject { ["isRight"] = true, ["text"] = "Right: due back after 42 s" };
        result["modes"]![1]!["verdict"] = new JsonObject { ["isRight"] = null, ["text"] = "No verdict: fault ended early" };
        result["conclusion"] = "The automatic cluster failed over every time, although a promotion does not fix the network. " +
            "A limit would hand that case to an operator.";
        await RecordedLesson.OpenAsync(_view.Page);
        foreach (var (width, height, scheme) in Screens.Append((1024, 768, ColorScheme.Light)).Concat(SmallPhones))
        {
            await _view.ShowOnAsync(width, height, scheme);
            await CheckAsync(request, "experiment", $"rejected-{width}-{scheme}");
            Assert.StartsWith(Rejections, await _page.Request.Locator(".votes").InnerTextAsync(), StringComparison.Ordinal);
            await CheckAsync(surprise, "experiment", $"early-{width}-{scheme}");
            await CheckAsync(surprise, "results", $"early-results-{width}-{scheme}");
        }

        async Task CheckAsync(JsonNode snapshot, string tab, string name)
        {
            await ShowAsync(clusters == 3 ? RecordedLesson.WithThirdCluster(snapshot) : snapshot);
            await _view.Page.Locator($"#tabs [data-view={tab}]").ClickAsync();
            await _view.ScreenshotAsync($"lesson-{clusters}-{name}");
            Assert.Empty((await _page.LayoutProblemsAsync()).Select(problem => $"{name}: {problem}"));
        }
    }

    [Fact]
    public async Task A_phone_names_the_rejected_candidates_during_the_next_request_and_afterwards()
    {
        var (request, outcome) = (_lesson["crash request"]!["phone"]!, _lesson["surprise"]!["phone"]!);
        request["lesson"]!["columns"]![1]!["rejections"] = Rejections;
        outcome["lesson"]!["title"] = EndedEarly;
        outcome["lesson"]!["columns"]![1]!["last"]!["rejections"] = Rejections;
        outcome["own"]!["columns"]![1]!["vote"] = new JsonObject { ["approves"] = false, ["candidate"] = "n2", ["reactionSeconds"] = 2 };
        await RecordedLesson.OpenAsync(_view.Page, "phone.html");
        foreach (var (width, height, scheme) in SmallPhones)
        {
            await _view.ShowOnAsync(width, height, scheme);
            foreach (var (name, state) in new[] { ("request", request), ("outcome", outcome) })
            {
                await ShowAsync(state);

                Assert.Contains(Rejections, await _view.Page.Locator("main").InnerTextAsync(), StringComparison.Ordinal);
                Assert.Empty(await _page.LayoutProblemsAsync());
                await _view.ScreenshotAsync($"lesson-phone-rejected-{name}-{scheme}");
            }
        }

        await Expect(_view.Page.Locator("#outcomes")).ToContainTextAsync("You voted to reject n2 after 2.0 s.");
    }

    [Fact]
    public async Task A_hint_next_to_a_warning_cuts_nothing_off()
    {
        var snapshot = _lesson["partition"]!;
        (snapshot["obstacle"], snapshot["unasked"]) = (null, 2);
        await RecordedLesson.OpenAsync(_view.Page);
        await _view.Page.RouteAsync("**/faults/*", route => route.FulfillAsync(new()
        {
            Status = 409,
            Json = new { detail = "Run waits until the Operator-approved cluster has a leader." },
        }));
        await ShowAsync(snapshot);

        await _page.Idle.ClickAsync();

        await Expect(_view.Page.Locator("#hint")).ToContainTextAsync("Run waits");
        Assert.Empty(await _page.LayoutProblemsAsync());
    }

    [Fact]
    public async Task The_event_log_shows_only_the_events_that_fit()
    {
        var snapshot = _lesson["fence off"]!;
        foreach (var logged in snapshot["columns"]!.AsArray().SelectMany(column => column!["story"]!.AsArray()))
        {
            logged!["text"] = string.Join(' ', Enumerable.Repeat("This event needs two lines.", 5));
        }

        await RecordedLesson.OpenAsync(_view.Page);
        await ShowAsync(snapshot);

        await _page.Button("Event log").ClickAsync();

        Assert.InRange(await _view.Page.Locator("#story li:visible").CountAsync(), 5, 19);
        Assert.Empty(await _page.LayoutProblemsAsync());
    }

    [Fact]
    public async Task Run_is_disabled_and_the_page_explains_what_it_waits_for()
    {
        const string Obstacle = "Run waits until n2 has rejoined the Operator-approved cluster.";
        _lesson["crash"]!["obstacle"] = Obstacle;
        await RecordedLesson.OpenAsync(_view.Page);
        await ShowAsync(_lesson["crash"]!);

        await Expect(_view.Page.Locator("#run")).ToBeDisabledAsync();
        await Expect(_view.Page.GetByText(Obstacle)).ToBeVisibleAsync();
    }

    [Fact]
    public async Task Every_experiment_shows_its_question_and_only_the_predictions_that_it_asks_for()
    {
        await RecordedLesson.OpenAsync(_view.Page);
        var snapshot = RecordedLesson.WithThirdCluster(_lesson["freeze question"]!);
        foreach (var fault in LessonPath.All)
        {
            snapshot["question"]!["key"] = fault.Key;
            await ShowAsync(snapshot);

            await Expect(_view.Page.Locator("#question")).ToHaveTextAsync(fault.Asks);
            await Expect(_view.Page.Locator("#answers rect:visible")).ToHaveCountAsync(fault.IsYesOrNo ? 2 : 0);
            await Expect(_view.Page.Locator(".outcome:visible")).ToHaveCountAsync(fault.IsYesOrNo ? 0 : 3);
            Assert.Empty(await _page.LayoutProblemsAsync());
        }
    }

    [Fact]
    public async Task Only_the_fencing_experiments_show_late_writes()
    {
        await RecordedLesson.OpenAsync(_view.Page);
        var writes = _page.Automatic.Locator(".writes span");

        await ShowAsync(_lesson["freeze"]!);
        await Expect(_view.Page.GetByText("late write")).ToHaveCountAsync(0);

        await ShowAsync(_lesson["fence off"]!);
        await Expect(writes).ToHaveTextAsync(["0 late writes rejected", "1 done twice"]);

        await ShowAsync(_lesson["fence on"]!);
        await Expect(writes).ToHaveTextAsync(["1 late write rejected", "0 done twice"]);
    }

    [Theory]
    [InlineData("index.html", "columns/approval/approve")]
    [InlineData("phone.html", "vote")]
    public async Task The_second_click_on_Approve_is_ignored(string file, string path)
    {
        var snapshot = _lesson["crash request"]!;
        await RecordedLesson.OpenAsync(_view.Page, file);
        await _view.Page.RouteAsync($"**/{path}", route => route.FulfillAsync(new() { Json = new { done = true } }));
        await ShowAsync(file == "phone.html" ? snapshot["phone"]! : snapshot);

        await _view.Page.Locator(".approve:visible").DblClickAsync();

        // Requests are reported in order, so a later one shows that no second decision is under way.
        await _view.Page.RunAndWaitForResponseAsync(() => _view.Page.EvaluateAsync("fetch('faults')"), "**/faults");
        Assert.Single(_view.Requested, url => url.EndsWith(path, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Start_over_deletes_the_results_only_after_a_confirmation()
    {
        // The watched page would dismiss the dialog.
        var tab = await _view.Page.Context.NewPageAsync();
        Queue<bool> answers = new([false, true]);
        tab.Dialog += async (_, dialog) => await (answers.Dequeue() ? dialog.AcceptAsync() : dialog.DismissAsync());
        await RecordedLesson.OpenAsync(tab);
        await tab.RouteAsync("**/start-over", route => route.FulfillAsync(new() { Status = 204 }));
        await RecordedLesson.ShowAsync(tab, _lesson["crash"]!);

        await tab.Locator("#over").ClickAsync();
        await tab.Locator("#over").ClickAsync();

        await Expect(tab.Locator("#hint")).ToContainTextAsync("were reset");
        Assert.Empty(answers);
        Assert.Single(_view.Requested, url => url.EndsWith("/start-over", StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_projector_reconnects_when_the_browser_gives_up_on_its_stream()
    {
        await RecordedLesson.OpenAsync(_view.Page);
        await _view.Page.RouteAsync("**/events", route => route.AbortAsync());
        await _view.Page.EvaluateAsync("() => { window.setTimeout = callback => callback(); }");

        await _view.Page.EvaluateAsync("() => { window.source.close(); return window.source.onerror(); }");

        Assert.Equal(2, await _view.Page.EvaluateAsync<int>("() => window.sources.length"));
    }

    [Fact]
    public async Task A_phone_shows_only_the_duration_that_the_projector_shows()
    {
        await RecordedLesson.OpenAsync(_view.Page, "phone.html");

        await ShowAsync(_lesson["freeze"]!["phone"]!);

        await Expect(_view.Page.Locator("#prediction")).ToContainTextAsync((string)_lesson["freeze"]!["phone"]!["lesson"]!["conclusion"]!);
        Assert.Matches(@"^n\d was promoted$", await _view.Page.Locator("#outcomes h2").TextContentAsync());
    }

    [Fact]
    public async Task A_phone_asks_for_another_vote_when_the_request_was_revised()
    {
        var state = _lesson["tie"]!["phone"]!;
        var own = state["own"]!["columns"]![1]!;
        var notice = _view.Page.GetByText("Vote again");
        own["hasVotedOnRequest"] = true;
        await _view.ShowOnAsync(390, 844, ColorScheme.Light);
        await RecordedLesson.OpenAsync(_view.Page, "phone.html");
        await ShowAsync(state);
        await Expect(notice).ToBeHiddenAsync();

        own["vote"] = null;
        await ShowAsync(state);

        await Expect(notice).ToBeInViewportAsync();
        await Expect(_page.Button("Approve")).ToBeInViewportAsync();
        await _view.ScreenshotAsync("lesson-phone-vote-again");
    }

    [Fact]
    public async Task A_phone_asks_for_another_vote_when_a_revision_overtook_its_vote()
    {
        var state = _lesson["crash request"]!["phone"]!;
        await RecordedLesson.OpenAsync(_view.Page, "phone.html");
        await _view.Page.RouteAsync("**/vote", route => route.FulfillAsync(new() { Status = 409 }));
        await ShowAsync(state);
        await Expect(_view.Page.GetByText("Vote again")).ToBeHiddenAsync();
        await _page.Button("Approve").ClickAsync();
        await Expect(_view.Page.Locator("#state")).ToContainTextAsync("too late");

        state["lesson"]!["columns"]![1]!["request"]!["revision"] = 99;
        await ShowAsync(state);

        await Expect(_view.Page.GetByText("Vote again")).ToBeVisibleAsync();
    }

    [Fact]
    public async Task A_phone_fits_every_state_and_shows_the_question_of_the_projector()
    {
        await _view.ShowOnAsync(390, 844, ColorScheme.Light);
        await RecordedLesson.OpenAsync(_view.Page, "phone.html");
        foreach (var (name, snapshot) in _lesson)
        {
            await ShowAsync(snapshot!["phone"]!);

            Assert.Equal((string?)snapshot["question"]!["key"], (string?)snapshot["phone"]!["lesson"]!["key"]);
            Assert.Empty(await _page.LayoutProblemsAsync());
            await _view.ScreenshotAsync($"lesson-phone-{name}");
        }

        _view.AssertClean();
    }

    [Fact]
    public async Task A_surprise_covers_the_automatic_lane_and_its_card_does_not_name_the_cause()
    {
        var snapshot = _lesson["surprise request"]!;
        var evidence = snapshot["columns"]![1]!["request"]!["evidence"]!;
        (evidence["cause"], evidence["oldLeaderAddress"]) = ("CrashConfirmed", "Refuses");
        await RecordedLesson.OpenAsync(_view.Page);
        await ShowAsync(snapshot);

        await Expect(_page.Automatic.Locator(".cover")).ToBeVisibleAsync();
        await Expect(_page.Automatic.Locator(".plot")).ToBeHiddenAsync();
        await Expect(_page.Automatic.Locator(".result .figure")).ToHaveTextAsync("?");
        await _page.Button("Evidence").ClickAsync();
        await Expect(_view.Page.Locator("#evidence")).ToContainTextAsync("connection refused");
        Assert.DoesNotMatch("crash|exited|died|is down", await _view.Page.Locator("main").InnerTextAsync());
    }

    [Fact]
    public async Task A_revealed_surprise_repeats_the_question_of_the_predictions()
    {
        await RecordedLesson.OpenAsync(_view.Page);
        await ShowAsync(_lesson["surprise"]!);

        Assert.Matches(@"Is the evidence enough\? \d+ yes, \d+ no$", await _view.Page.Locator("#about").InnerTextAsync());
    }

    [Fact]
    public async Task A_disturbed_result_is_marked()
    {
        var snapshot = _lesson["coordinator"]!;
        snapshot["results"]!.AsArray()[^1]!["isDisturbed"] = true;
        await RecordedLesson.OpenAsync(_view.Page);
        await ShowAsync(snapshot);

        await Expect(_view.Page.Locator("#about .badge")).ToHaveTextAsync(["Disturbed"]);
    }

    [Theory]
    [InlineData("crash")]
    [InlineData("freeze")]
    public async Task A_phone_marks_a_disturbed_result_and_explains_it_once(string experiment)
    {
        const string Warning = "This result is disturbed: a cluster had no leader for longer than this fault explains. " +
            "The machine was probably busy. Run it again.";
        var state = _lesson[experiment]!["phone"]!;
        await RecordedLesson.OpenAsync(_view.Page, "phone.html");
        await ShowAsync(state);
        await Expect(_view.Page.Locator(".badge")).ToHaveCountAsync(0);

        (state["lesson"]!["isDisturbed"], state["lesson"]!["conclusion"]) = (true, Warning);
        await ShowAsync(state);

        Assert.Equal(["Disturbed"], await _view.Page.Locator("#prediction .badge").AllInnerTextsAsync());
        await Expect(_view.Page.Locator("#prediction").GetByText(Warning)).ToHaveCountAsync(1);
        await CheckScreensAsync($"phone-disturbed-{experiment}", SmallPhones);
    }

    [Theory]
    [InlineData("tie", 2)]
    [InlineData("tie", 3)]
    [InlineData("surprise request", 2)]
    public async Task After_the_last_rejection_the_card_and_its_announcement_allow_for_the_old_leader(string name, int clusters)
    {
        const string Advice = "Promote one, or wait: the old leader may still return, unless it has exited.";
        var snapshot = _lesson[name]!;
        var column = snapshot["columns"]![1]!;
        (column["request"], column["seat"], column["rejections"]) = (null, new JsonArray("n2", "n3"), "The class rejected n2 and n3.");
        await RecordedLesson.OpenAsync(_view.Page);

        await ShowAsync(clusters == 3 ? RecordedLesson.WithThirdCluster(snapshot) : snapshot);

        Assert.Equal($"All candidates were rejected. {Advice}", await _view.Page.Locator(".seat.approval .verdict").InnerTextAsync());
        await Expect(_view.Page.Locator("#announcer")).ToContainTextAsync($"Operator-approved: all candidates were rejected. {Advice}");
        await CheckScreensAsync($"{clusters}-all-rejected-{name}", AllScreens);
    }

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    public async Task Delays_that_were_not_measured_are_marked_but_not_during_a_surprise(int clusters)
    {
        const string Note = "delays not measured";
        var snapshot = _lesson["freeze"]!;
        var modes = snapshot["results"]!.AsArray()[^1]!["modes"]!;
        (modes[0]!["waited"], modes[1]!["waited"], modes[1]!["predicted"]) = (44, null, 12.5);
        await RecordedLesson.OpenAsync(_view.Page);
        await ShowAsync(clusters == 3 ? RecordedLesson.WithThirdCluster(snapshot) : snapshot);

        Assert.Contains(Note, await _view.Page.Locator(".lane.approval .notes").InnerTextAsync(), StringComparison.Ordinal);
        await Expect(_page.Automatic.Locator(".notes")).ToContainTextAsync("44 tasks delayed");
        await CheckScreensAsync($"{clusters}-unmeasured", AllScreens);

        await ShowAsync(clusters == 3 ? RecordedLesson.WithThirdCluster(_lesson["surprise request"]!) : _lesson["surprise request"]!);
        await Expect(_view.Page.Locator("#lanes")).Not.ToContainTextAsync(Note);
        await _view.Page.Locator("#tabs [data-view=results]").ClickAsync();
        await Expect(_view.Page.Locator("#results tbody")).ToContainTextAsync(Note);
        await Expect(_view.Page.Locator("#results tbody tr").Last).Not.ToContainTextAsync(Note);
        await CheckScreensAsync($"{clusters}-unmeasured-results", AllScreens);
    }

    [Fact]
    public async Task A_tie_is_shown_on_the_projector_and_on_the_phones()
    {
        const string Tie = "The vote is tied, 51 to 51. The teacher decides.";
        await RecordedLesson.OpenAsync(_view.Page);
        await ShowAsync(_lesson["tie"]!);
        await Expect(_page.Request.GetByText(Tie)).ToBeVisibleAsync();

        await using var phone = await chromium.OpenAsync(390, height: 844);
        await RecordedLesson.OpenAsync(phone.Page, "phone.html");
        await RecordedLesson.ShowAsync(phone.Page, _lesson["tie"]!["phone"]!);
        await Expect(phone.Page.GetByText(Tie)).ToBeVisibleAsync();
        Assert.Empty(await new ComparisonView(phone).LayoutProblemsAsync());
    }

    [Fact]
    public async Task The_report_is_one_screen_that_describes_every_policy_before_one_wins()
    {
        var results = Last["results"].Deserialize<ExperimentResult[]>(JsonSerializerOptions.Web)!;
        ClassResult[] today = [.. results.Select(result => new ClassResult(result, Approve: 2, Reject: 0))];
        await _view.Page.SetContentAsync(ReportPage.WithClass(PageFiles.Read("report/finished.html"), "", today, reactions: [2, 4, 9]));
        var verdict = _view.Page.Locator("#pays");
        await Expect(_view.Page.Locator("#ask")).ToBeVisibleAsync();
        Assert.DoesNotMatch("loses le|approval pays off", await _view.Page.Locator("body").InnerTextAsync());
        await Expect(_view.Page.Locator(".policy.delay")).ToContainTextAsync("Waits 15 s for the leader to return");
        await Expect(_view.Page.Locator(".policy.approval")).ToContainTextAsync("An operator approves after 5 min.");
        await Expect(_view.Page.Locator("#reaction")).ToBeInViewportAsync();
        await _view.ScreenshotAsync("lesson-report-question");

        await _view.Page.Locator("#price").FillAsync("1");
        await Expect(verdict).ToHaveTextAsync("Immediate automatic promotion loses least.");
        await _view.Page.Locator("#price").FillAsync("70");
        await Expect(verdict).ToHaveTextAsync("Automatic promotion after 15 s loses least.");

        foreach (var (width, height, scheme) in Screens)
        {
            await _view.ShowOnAsync(width, height, scheme);
            await _view.ScreenshotAsync($"lesson-report-{width}");
            Assert.Empty(await _page.LayoutProblemsAsync());
        }

        await _view.ShowOnAsync(1280, 800, ColorScheme.Light);
        var approval = _view.Page.Locator(".policy.approval .minutes");
        var atFiveMinutes = await approval.TextContentAsync();
        await _view.Page.Locator("#reaction").FillAsync("71");
        await Expect(_view.Page.Locator(".policy.approval")).ToContainTextAsync("An operator approves after 15 min.");
        await Expect(approval).Not.ToHaveTextAsync(atFiveMinutes!);

        await _view.Page.Locator("summary").ClickAsync();
        await Expect(_view.Page.Locator("#today")).ToBeVisibleAsync();
        await Expect(_view.Page.Locator("#year .median")).ToHaveTextAsync("class median: 4 s");
        await _view.ScreenshotAsync("lesson-report-details", fullPage: false);
    }

    [Fact]
    public async Task Text_from_the_server_is_never_parsed_as_markup()
    {
        var snapshot = _lesson["tie"]!;
        var (column, request) = (snapshot["columns"]![1]!, snapshot["columns"]![1]!["request"]!);
        foreach (var (parent, name) in new[]
        {
            (column, "title"), (column["members"]![0]!, "name"), (column["story"]!.AsArray()[^1]!, "text"),
            (column["experiment"]!["led"]![0]!, "member"), (snapshot["results"]![0]!, "title"), (request, "why"),
            (request["candidate"]!, "member"), (request["evidence"]!["oldLeader"]!, "member"),
        })
        {
            parent[name] = Markup;
        }

        await RecordedLesson.OpenAsync(_view.Page);
        await ShowAsync(snapshot);
        await ComparisonView.ClickIfPresentAsync(_page.Request.Locator(".details"));

        string[] selectors = [".lane.approval .title", ".lane.approval .members", ".request h3", "#evidence", "#story", "#results"];
        foreach (var selector in selectors)
        {
            await Expect(_view.Page.Locator(selector)).ToContainTextAsync(Markup);
        }

        await Expect(_view.Page.Locator("body img:not(#qr), body script")).ToHaveCountAsync(0);
        _view.AssertClean();
    }

    private Task ShowAsync(JsonNode snapshot) => RecordedLesson.ShowAsync(_view.Page, snapshot);

    private async Task CheckScreensAsync(string name, (int Width, int Height, ColorScheme Scheme)[] screens)
    {
        List<string> problems = [];
        foreach (var (width, height, scheme) in screens)
        {
            await _view.ShowOnAsync(width, height, scheme);

            // The page draws its plots again on this event, which the browser would send only with its next frame.
            await _view.Page.EvaluateAsync("() => dispatchEvent(new Event('resize'))");
            await _view.ScreenshotAsync($"lesson-{name}-{width}-{scheme}");
            problems.AddRange((await _page.LayoutProblemsAsync()).Select(problem => $"{width}: {problem}"));
        }

        Assert.True(problems.Count == 0, string.Join('\n', problems));
    }
}
