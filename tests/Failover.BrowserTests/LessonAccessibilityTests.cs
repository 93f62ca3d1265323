using System.Text.Json.Nodes;
using Comparison.Faults;
using Failover.BrowserTests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>The lesson's pages with a screen reader, a keyboard, zoom and forced colors.</summary>
public sealed class LessonAccessibilityTests(Chromium chromium) : IAsyncLifetime
{
    private readonly JsonObject _lesson = RecordedLesson.Load();
    private WatchedPage _view = null!;

    private IPage Page => _view.Page;

    private string Candidate => (string)_lesson["crash request"]!["columns"]![1]!["request"]!["candidate"]!["member"]!;

    public async ValueTask InitializeAsync() => _view = await chromium.OpenAsync(1280, height: 800);

    public ValueTask DisposeAsync() => _view?.DisposeAsync() ?? ValueTask.CompletedTask;

    [Fact]
    public async Task A_phone_announces_questions_and_outcomes_but_no_counts()
    {
        var (question, request, result) = (Phone("crash question"), Phone("crash request"), Phone("crash"));
        await OpenAsync("phone.html");

        Assert.Equal(["Kill the leader. Predict: How long will each cluster have no leader?"], await ShowAsync(question));
        question["lesson"]!["present"] = 7;
        Assert.Empty(await ShowAsync(question));
        await Expect(Page.GetByText("7 phones connected.")).ToBeVisibleAsync();

        Assert.Contains($"Operator-approved: a vote is open. Promote {Candidate}?", await ShowAsync(request));
        Approve(request);
        Assert.Equal(["Operator-approved: You voted to approve after 2.0\u00a0s."], await ShowAsync(request));
        request["lesson"]!["columns"]![1]!["tally"]!["approve"] = 7;
        Assert.Empty(await ShowAsync(request));
        await Expect(Page.GetByText("7 approve")).ToBeVisibleAsync();

        var outcome = await ShowAsync(result);
        Assert.Contains(outcome, text => text.Contains("was promoted", StringComparison.Ordinal));
        Assert.Contains((string)result["lesson"]!["conclusion"]!, outcome);
        _view.AssertClean();
    }

    [Fact]
    public async Task A_prediction_keeps_the_focus()
    {
        var (duration, yesOrNo) = (Phone("crash question"), Phone("freeze question"));
        (duration["own"]!["columns"]![0]!["guess"], yesOrNo["own"]!["isYes"]) = (null, null);
        await OpenAsync("phone.html");

        await PredictAsync(duration, () => duration["own"]!["columns"]![0]!["guess"] = 0);
        await PredictAsync(yesOrNo, () => yesOrNo["own"]!["isYes"] = true);

        async Task PredictAsync(JsonNode state, Action record)
        {
            var button = Page.Locator(".guess button").First;
            await ShowAsync(state);
            await button.FocusAsync();
            Assert.Equal("false", await button.GetAttributeAsync("aria-pressed"));

            record();
            await ShowAsync(state);

            Assert.Equal("true", await button.GetAttributeAsync("aria-pressed"));
            Assert.Equal(await button.TextContentAsync(), await FocusedTextAsync());
        }
    }

    [Fact]
    public async Task A_phone_focuses_its_heading_when_the_focused_button_disappears()
    {
        var request = Phone("crash request");
        await OpenAsync("phone.html");
        await ShowAsync(Phone("crash question"));
        await Page.Locator(".guess button").First.FocusAsync();

        await ShowAsync(request);
        Assert.Equal("You are the operator", await FocusedTextAsync());
        await Page.Keyboard.PressAsync("Tab");
        await Page.Keyboard.PressAsync("Tab");
        await ShowAsync(request);
        Assert.Equal("Approve", await FocusedTextAsync());

        Approve(request);
        await ShowAsync(request);
        Assert.Equal("You are the operator", await FocusedTextAsync());
    }

    [Fact]
    public async Task The_projector_announces_the_cluster_and_the_request_but_no_counts_or_secrets()
    {
        var request = _lesson["crash request"]!;
        await OpenAsync("index.html");
        Assert.Contains("How long will each cluster have no leader?", await ShowAsync(_lesson["crash question"]!));

        var announced = await ShowAsync(request);
        Assert.Contains($"Automatic: {request["columns"]![0]!["leader"]} leads.", announced);
        Assert.Contains("Operator-approved: no leader.", announced);
        Assert.Contains($"Operator-approved: a request is open. Promote {Candidate}?", announced);

        request["columns"]![1]!["tally"]!["approve"] = 7;
        Assert.Empty(await ShowAsync(request));
        request["columns"]![1]!["tally"]!["isTie"] = true;
        Assert.Equal(["Operator-approved: the class is tied, so the teacher decides."], await ShowAsync(request));

        var surprise = _lesson["surprise request"]!;
        surprise["columns"]![1]!["request"]!["evidence"]!["cause"] = "CrashConfirmed";
        await ShowAsync(surprise);
        Assert.DoesNotMatch("Automatic:|crashed", await Page.Locator("#announcer").TextContentAsync());
        _view.AssertClean();
    }

    [Fact]
    public async Task A_screen_reader_gets_the_final_figures_and_warnings_but_no_running_counters()
    {
        await OpenAsync("index.html");
        foreach (var name in new[] { "countdown", "crash request" })
        {
            (_lesson[name]!["isBusy"], _lesson[name]!["unasked"]) = (false, 0);
            await ShowAsync(_lesson[name]!);
            Assert.DoesNotMatch("tasks done|left on|without a.leader", await Page.Locator("body").AriaSnapshotAsync());
        }

        _lesson["crash"]!["isBusy"] = true;
        await ShowAsync(_lesson["crash"]!);
        Assert.Matches("(?s)without a.leader.*This machine is busy", await Page.Locator("body").AriaSnapshotAsync());
    }

    [Fact]
    public async Task The_projector_keeps_the_focus_after_a_decision_and_in_the_replay()
    {
        await OpenAsync("index.html");
        await ShowAsync(_lesson["crash request"]!);
        await Page.Locator(".approve").FocusAsync();
        await ShowAsync(_lesson["crash"]!);
        Assert.Equal("How long will each cluster have no leader?", await FocusedTextAsync());

        await ShowAsync(_lesson["coordinator"]!);
        await Page.Locator("#replay").PressAsync("Enter");
        var step = Page.Locator("#phases button").Nth(2);
        await step.PressAsync("Enter");
        await Expect(step).ToBeFocusedAsync();

        await Page.Locator("#close").PressAsync("Enter");
        await Expect(Page.Locator("#question")).ToBeFocusedAsync();
    }

    [Fact]
    public async Task The_focus_stays_in_a_pager_that_reaches_its_end()
    {
        await OpenAsync("index.html");
        await ShowAsync(_lesson.Last().Value!);
        await Page.Locator("#tabs [data-view=results]").ClickAsync();
        await Page.Locator("#earlier").PressAsync("Enter");
        await Expect(Page.Locator("#later")).ToBeFocusedAsync();

        await Page.Locator("#tabs [data-view=experiment]").ClickAsync();
        await ShowAsync(_lesson["coordinator"]!);
        await Page.Locator("#replay").PressAsync("Enter");
        await Page.Locator("#phases button").Nth(1).PressAsync("Enter");
        await Page.Locator("#back").PressAsync("Enter");
        await Expect(Page.Locator("#step")).ToBeFocusedAsync();
    }

    [Fact]
    public async Task The_arrow_keys_reach_every_experiment_under_More()
    {
        Assert.SkipWhen(OperatingSystem.IsMacOS(), "On macOS, an arrow key opens the list instead of selecting an option.");
        var snapshot = _lesson["crash question"]!;
        var more = Page.Locator("#more");
        await OpenAsync("index.html");
        await ShowAsync(snapshot);

        foreach (var fault in LessonPath.All.Where(fault => !fault.IsInLesson))
        {
            var request = await Page.RunAndWaitForRequestAsync(() => more.PressAsync("ArrowDown"), "**/questions/*");
            Assert.EndsWith($"/{fault.Key}", request.Url, StringComparison.Ordinal);
            snapshot["question"]!["key"] = fault.Key;
            await ShowAsync(snapshot);
        }

        await more.PressAsync("Tab");
        await ShowAsync(snapshot);
        Assert.Empty(await more.InputValueAsync());
    }

    [Fact]
    public async Task Zooming_to_200_percent_doubles_the_base_font_size_and_cuts_nothing_off()
    {
        await OpenAsync("index.html");
        foreach (var (width, height) in new[] { (1920, 1200), (1920, 1080), (1280, 800), (1024, 768), (960, 950) })
        {
            var normal = await MeasureTextAsync(width, height);

            // At 200%, the viewport has half as many CSS pixels, each twice as large.
            Assert.InRange(await MeasureTextAsync(width / 2, height / 2), normal, double.MaxValue);
        }

        async Task<double> MeasureTextAsync(int width, int height)
        {
            await Page.SetViewportSizeAsync(width, height);
            await ShowAsync(_lesson["tie"]!);
            await _view.ScreenshotAsync($"lesson-zoom-{width}x{height}");
            Assert.Empty(await new ComparisonView(_view).LayoutProblemsAsync());
            return await Page.EvaluateAsync<double>("parseFloat(getComputedStyle(document.body).fontSize)");
        }
    }

    [Theory]
    [InlineData(1024, 768)]
    [InlineData(960, 950)]
    public async Task A_small_projector_or_half_a_screen_needs_no_scrolling(int width, int height)
    {
        await Page.SetViewportSizeAsync(width, height);
        await OpenAsync("index.html");
        foreach (var (name, snapshot) in _lesson)
        {
            await ShowAsync(snapshot!);
            await _view.ScreenshotAsync($"lesson-fits-{width}-{name}");

            var size = await Page.Locator("html").EvaluateAsync<int[]>("root => [root.scrollWidth, root.scrollHeight]");
            Assert.Equal([width, height], size);
        }
    }

    [Theory]
    [InlineData(Media.Screen, ForcedColors.Active)]
    [InlineData(Media.Print, ForcedColors.None)]
    public async Task The_selected_tab_and_step_are_underlined_without_background_colors(Media media, ForcedColors colors)
    {
        await Page.EmulateMediaAsync(new() { Media = media, ForcedColors = colors });
        await OpenAsync("index.html");
        await ShowAsync(_lesson["crash"]!);

        var underlined = await Page.Locator("button:visible").EvaluateAllAsync<string[]>(
            "all => all.filter(one => getComputedStyle(one).textDecorationLine === 'underline').map(one => one.textContent)");
        Assert.Equal(["Experiment", "Crash"], underlined);
    }

    private static void Approve(JsonNode phone) =>
        phone["own"]!["columns"]![1]!["vote"] = new JsonObject { ["approves"] = true, ["reactionSeconds"] = 2 };

    private JsonNode Phone(string snapshot) => _lesson[snapshot]!["phone"]!;

    private Task<string> FocusedTextAsync() => Page.EvaluateAsync<string>("document.activeElement.textContent");

    private async Task OpenAsync(string file)
    {
        await RecordedLesson.OpenAsync(Page, file);
        await Announcements.RecordAsync(Page);
    }

    /// <summary>Delivers a snapshot, and returns what the page announces.</summary>
    private async Task<string[]> ShowAsync(JsonNode snapshot)
    {
        await RecordedLesson.ShowAsync(Page, snapshot);
        return await Announcements.TakeAsync(Page);
    }
}
