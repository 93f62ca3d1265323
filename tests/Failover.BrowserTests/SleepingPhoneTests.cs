using System.Text.Json.Nodes;
using Failover.BrowserTests.Support;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>A phone whose event stream ends without an error while its screen is off.</summary>
public sealed class SleepingPhoneTests(Chromium chromium) : IAsyncLifetime
{
    private readonly JsonObject _lesson = RecordedLesson.Load();
    private WatchedPage _phone = null!;

    public async ValueTask InitializeAsync()
    {
        _phone = await chromium.OpenAsync(390, height: 844);
        await RecordedLesson.OpenAsync(_phone.Page, "phone.html");
        await ShowQuestionAsync("crash question");
    }

    public ValueTask DisposeAsync() => _phone?.DisposeAsync() ?? ValueTask.CompletedTask;

    [Fact]
    public async Task A_waking_phone_closes_its_old_streams_only_when_a_new_one_delivers_the_question()
    {
        await SleepAndWakeAsync();
        await SleepAndWakeAsync();
        Assert.Equal("open open open", await StreamsAsync());

        await ShowQuestionAsync("freeze question");

        Assert.Equal("closed closed open", await StreamsAsync());
        _phone.AssertClean();
    }

    [Fact]
    public async Task The_failure_of_a_replaced_stream_is_ignored()
    {
        await SleepAndWakeAsync();

        await FailStreamAsync(0);

        await Expect(_phone.Page.Locator("#state")).ToBeEmptyAsync();
    }

    [Fact]
    public async Task A_phone_that_wakes_without_a_network_reconnects_as_the_same_voter()
    {
        await _phone.Page.RouteAsync("**/events?*", route => route.AbortAsync());
        await _phone.Page.EvaluateAsync("() => { window.setTimeout = callback => { window.retry = callback; }; }");
        await SleepAndWakeAsync();

        await FailStreamAsync(1);
        await Expect(_phone.Page.Locator("#state")).ToContainTextAsync("Reconnecting");
        await _phone.Page.EvaluateAsync("() => window.retry()");
        await ShowQuestionAsync("freeze question");

        Assert.Equal("closed closed open", await StreamsAsync());
        Assert.Equal("events?phone=joined", await _phone.Page.EvaluateAsync<string>("() => window.source.url"));
        await Expect(_phone.Page.Locator("#join")).ToBeHiddenAsync();
    }

    [Fact]
    public async Task A_phone_that_slept_through_a_restart_of_the_server_must_join_again()
    {
        await _phone.Page.RouteAsync("**/events?*", route => route.FulfillAsync(new() { Status = 204 }));
        await SleepAndWakeAsync();

        await FailStreamAsync(1);
        await SleepAndWakeAsync();

        await Expect(_phone.Page.Locator("#join")).ToBeVisibleAsync();
        Assert.Equal("closed closed", await StreamsAsync());
    }

    private async Task ShowQuestionAsync(string name)
    {
        var state = _lesson[name]!["phone"]!;
        await RecordedLesson.ShowAsync(_phone.Page, state);
        await Expect(_phone.Page.Locator("#prediction h2")).ToHaveTextAsync((string)state["lesson"]!["asks"]!);
    }

    private async Task SleepAndWakeAsync()
    {
        await StudentBrowser.SetHiddenAsync(_phone.Page, true);
        await StudentBrowser.SetHiddenAsync(_phone.Page, false);
    }

    /// <summary>Fails a stream so that the browser would not reconnect it, and waits until the page has handled the error.</summary>
    private async Task FailStreamAsync(int index) =>
        await _phone.Page.EvaluateAsync("index => { window.sources[index].close(); return window.sources[index].onerror(); }", index);

    private Task<string> StreamsAsync() => _phone.Page.EvaluateAsync<string>(
        "() => window.sources.map(source => source.readyState === EventSource.CLOSED ? 'closed' : 'open').join(' ')");
}
