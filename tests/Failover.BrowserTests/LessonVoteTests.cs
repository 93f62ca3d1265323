using System.Text.Json.Nodes;
using Failover.BrowserTests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>Decisions on the lesson's pages, and what a phone shows afterwards. Only a test advances the page's clock.</summary>
public sealed class LessonVoteTests(Chromium chromium) : IAsyncLifetime
{
    private const int GuardMs = 1_000;

    private readonly JsonObject _lesson = RecordedLesson.Load();
    private WatchedPage _view = null!;

    private IPage Page => _view.Page;

    private ILocator Warning => Page.Locator("#state");

    public async ValueTask InitializeAsync()
    {
        _view = await chromium.OpenAsync(360, height: 800);
        var start = new DateTime(2026, 3, 1, 12, 0, 0, DateTimeKind.Utc);
        await Page.Clock.InstallAsync(new() { TimeDate = start });
        await Page.Clock.PauseAtAsync(start.AddHours(1));
    }

    public ValueTask DisposeAsync() => _view?.DisposeAsync() ?? ValueTask.CompletedTask;

    [Theory]
    [InlineData("index.html", "columns/approval/reject")]
    [InlineData("phone.html", "vote")]
    public async Task A_decision_is_ignored_for_a_second_after_the_candidate_has_changed(string file, string path)
    {
        var state = file == "phone.html" ? _lesson["crash request"]!["phone"]! : _lesson["crash request"]!;
        var request = (state["lesson"] ?? state)["columns"]![1]!["request"]!;
        await OpenAsync(file, state);
        await Page.RouteAsync($"**/{path}", route => route.FulfillAsync(new() { Json = new { done = true } }));
        await ClickAsync(".reject");
        Assert.Equal(1, await CountRequestsAsync(path));

        (request["number"], request["candidate"]!["member"]) = (99, "n9");
        await ShowAsync(state);
        await Page.Clock.RunForAsync(350);
        await ClickAsync(".reject");

        Assert.Equal(1, await CountRequestsAsync(path));
        await CheckThemesAsync($"guard-{file}");

        // New evidence about the same candidate does not extend the second.
        request["revision"] = 99;
        await ShowAsync(state);
        await Page.Clock.RunForAsync(GuardMs - 350);
        await ClickAsync(".reject");

        Assert.Equal(2, await CountRequestsAsync(path));
    }

    [Fact]
    public async Task A_click_after_the_last_rejection_does_not_promote_a_member()
    {
        const string Path = "columns/approval/promote/n1";
        var state = _lesson["crash request"]!;
        await OpenAsync("index.html", state);
        await Page.RouteAsync($"**/{Path}", route => route.FulfillAsync(new() { Json = new { done = true } }));

        (state["columns"]![1]!["request"], state["columns"]![1]!["seat"]) = (null, new JsonArray("n1"));
        await ShowAsync(state);
        await ClickAsync(".seat button");
        Assert.Equal(0, await CountRequestsAsync(Path));

        await Page.Clock.RunForAsync(GuardMs);
        await ClickAsync(".seat button");
        Assert.Equal(1, await CountRequestsAsync(Path));
    }

    [Theory]
    [InlineData("the retry succeeds")]
    [InlineData("only the response was lost")]
    [InlineData("the request closes")]
    public async Task The_warning_about_a_failed_vote_outlasts_other_votes(string end)
    {
        var state = _lesson["crash request"]!["phone"]!;
        var own = state["own"]!["columns"]![1]!;
        own["vote"] = new JsonObject { ["waits"] = true, ["reactionSeconds"] = 1 };
        await OpenAsync("phone.html", state);
        await Page.RouteAsync("**/vote", route => route.AbortAsync());
        await ClickAsync(".approve");
        await Expect(Warning).ToContainTextAsync("does not respond");

        state["lesson"]!["columns"]![1]!["tally"]!["approve"] = 1;
        await ShowAsync(state);

        await Expect(Warning).ToHaveTextAsync("Your vote failed, so try again. The lesson’s server does not respond.");
        await CheckThemesAsync("failed-vote");

        switch (end)
        {
            case "the retry succeeds":
                await Page.RouteAsync("**/vote", route => route.FulfillAsync(new() { Status = 204 }));
                await ClickAsync(".approve");
                break;
            case "only the response was lost":
                own["vote"] = new JsonObject { ["approves"] = true, ["reactionSeconds"] = 2 };
                await ShowAsync(state);
                break;
            default:
                await ShowAsync(_lesson["crash"]!["phone"]!);
                break;
        }

        await Expect(Warning).ToBeEmptyAsync();
    }

    [Fact]
    public async Task A_vote_that_the_server_failed_to_record_can_be_repeated()
    {
        await OpenAsync("phone.html", _lesson["crash request"]!["phone"]!);
        await Page.RouteAsync("**/vote", route => route.FulfillAsync(new() { Status = 500 }));

        await ClickAsync(".approve");
        await Expect(Warning).ToContainTextAsync("Your vote failed");
        await ClickAsync(".approve");

        Assert.Equal(2, await CountRequestsAsync("vote"));
    }

    [Fact]
    public async Task The_warning_about_a_failed_prediction_outlasts_other_predictions()
    {
        var state = _lesson["freeze question"]!["phone"]!;
        state["own"]!["isYes"] = null;
        await OpenAsync("phone.html", state);
        await Page.RouteAsync("**/predict", route => route.AbortAsync());
        await ClickAsync("[name=answer][value=true]");
        await Expect(Warning).ToContainTextAsync("does not respond");

        await ShowAsync(state);
        await Expect(Warning).ToContainTextAsync("Your prediction failed");

        state["own"]!["isYes"] = true;
        await ShowAsync(state);
        await Expect(Warning).ToBeEmptyAsync();
    }

    [Theory]
    [InlineData("the student votes again")]
    [InlineData("the next question opens")]
    [InlineData("the experiment runs again")]
    public async Task The_warning_about_a_late_vote_outlasts_its_request(string end)
    {
        var (state, outcome) = (_lesson["crash request"]!["phone"]!, _lesson["crash"]!["phone"]!);
        await OpenAsync("phone.html", state);
        await Page.RouteAsync("**/vote", route => route.FulfillAsync(new() { Status = 409 }));
        await ClickAsync(".approve");
        await Expect(Warning).ToContainTextAsync("too late");

        // After a rejection, the next candidate's request opens at once.
        state["lesson"]!["columns"]![1]!["request"]!["number"] = 99;
        await ShowAsync(state);
        Assert.StartsWith("Your vote was too late", await Warning.InnerTextAsync(), StringComparison.Ordinal);

        if (end == "the student votes again")
        {
            await Page.RouteAsync("**/vote", route => route.FulfillAsync(new() { Status = 204 }));
            await Page.Clock.RunForAsync(GuardMs);
            await ClickAsync(".approve");
        }
        else
        {
            await ShowAsync(outcome);
            await Expect(Warning).ToContainTextAsync("too late");
            await CheckThemesAsync("late-vote");
            await ShowAsync(end == "the next question opens" ? _lesson["freeze question"]!["phone"]! : state);
        }

        await Expect(Warning).ToBeEmptyAsync();
    }

    [Fact]
    public async Task The_warning_about_a_late_prediction_stays_until_the_next_question()
    {
        var question = _lesson["freeze question"]!["phone"]!;
        await OpenAsync("phone.html", question);
        await Page.RouteAsync("**/predict", route => route.FulfillAsync(new() { Status = 409 }));
        await ClickAsync("[name=answer][value=true]");
        await Expect(Warning).ToContainTextAsync("too late");

        await ShowAsync(_lesson["freeze"]!["phone"]!);
        Assert.StartsWith("Your prediction was too late", await Warning.InnerTextAsync(), StringComparison.Ordinal);

        await ShowAsync(question);
        await Expect(Warning).ToBeEmptyAsync();
    }

    [Fact]
    public async Task A_phone_shows_the_verdict_of_each_cluster_after_a_surprise()
    {
        var state = _lesson["surprise"]!["phone"]!;
        var columns = state["lesson"]!["columns"]!;
        columns[0]!["verdict"] = new JsonObject { ["isRight"] = true, ["text"] = "Right: it had crashed" };
        columns[1]!["verdict"] = new JsonObject { ["isRight"] = false, ["text"] = "Wrong: it had crashed" };
        columns[1]!["last"]!["isReturn"] = true;

        await OpenAsync("phone.html", state);

        await Expect(Page.Locator("#outcomes article").First.Locator(".right")).ToHaveTextAsync("Right: it had crashed");
        await Expect(Page.Locator("#outcomes article").Last.Locator(".against").First).ToHaveTextAsync("Wrong: it had crashed");
    }

    /// <summary>Opens a page with a state, and lets the first guard expire.</summary>
    private async Task OpenAsync(string file, JsonNode state)
    {
        await RecordedLesson.OpenAsync(Page, file);
        await ShowAsync(state);
        await Page.Clock.RunForAsync(GuardMs);
    }

    private Task ShowAsync(JsonNode state) => RecordedLesson.ShowAsync(Page, state);

    /// <summary>Clicks at once, like a user. By default, Playwright waits until the button is enabled.</summary>
    private Task ClickAsync(string selector) => Page.Locator($"{selector}:visible").ClickAsync(new() { Force = true });

    private async Task<int> CountRequestsAsync(string path)
    {
        // Requests are reported in order, so a later one shows that no other is under way.
        await Page.RunAndWaitForResponseAsync(() => Page.EvaluateAsync("fetch('faults')"), "**/faults");
        return _view.Requested.Count(url => url.EndsWith($"/{path}", StringComparison.Ordinal));
    }

    private async Task CheckThemesAsync(string name)
    {
        foreach (var scheme in (ColorScheme[])[ColorScheme.Light, ColorScheme.Dark])
        {
            await _view.ShowOnAsync(360, 800, scheme);
            await _view.ScreenshotAsync($"lesson-{name}-{scheme}");
            Assert.Empty(await new ComparisonView(_view).LayoutProblemsAsync());
        }
    }
}
