using System.Collections.Concurrent;
using Comparison.Phones;
using Failover.BrowserTests.Support;
using Microsoft.Playwright;
using static Failover.BrowserTests.Support.StudentBrowser;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>One browser counts as one phone on the real server, however it joins and however many tabs it has.</summary>
[Collection<ComparisonProgram>]
public sealed class PhoneTabTests(Chromium chromium, ComparisonProgram comparison) : IAsyncLifetime
{
    private StudentBrowser _student = null!;

    public async ValueTask InitializeAsync()
    {
        _student = await OpenAsync(chromium);

        // A phone shows the number of phones only while no request is open, and a failed test can leave one behind.
        await using var projector = await chromium.OpenAsync();
        await new ComparisonView(projector).OpenIdleAsync(await comparison.AddressAsync());
    }

    public ValueTask DisposeAsync() => _student?.DisposeAsync() ?? ValueTask.CompletedTask;

    [CiFact]
    public async Task A_second_scan_and_a_reload_keep_the_identity()
    {
        var first = await _student.OpenTabAsync(comparison.ScannedAddress);
        await ExpectPhonesAsync(1, first);

        var second = await _student.OpenTabAsync(comparison.ScannedAddress);
        await first.ReloadAsync();

        await ExpectPhonesAsync(1, first, second);
        Assert.Equal(1, _student.Identities);
    }

    [CiFact]
    public async Task A_tab_that_shows_the_form_joins_with_the_other_tab()
    {
        var early = await _student.OpenTabAsync(comparison.Phones.Address);

        var scanned = await _student.OpenTabAsync(comparison.ScannedAddress);

        await ExpectPhonesAsync(1, scanned, early);
        Assert.Equal(1, _student.Identities);
    }

    [CiFact]
    public async Task A_scan_that_reuses_the_open_tab_joins()
    {
        var tab = await _student.OpenTabAsync(comparison.Phones.Address);

        await tab.GotoAsync(comparison.ScannedAddress);

        await ExpectPhonesAsync(1, tab);
    }

    [CiFact]
    public async Task A_double_tap_and_a_scan_on_a_slow_network_join_once()
    {
        var held = new ConcurrentQueue<IRoute>();
        await _student.Context.RouteAsync("**/join", held.Enqueue);
        var typed = await _student.OpenTabAsync(comparison.Phones.Address);
        await typed.Locator("#code").FillAsync(comparison.Phones.Code);

        await typed.Locator("#join button").DblClickAsync();
        var scanned = await _student.OpenTabAsync(comparison.ScannedAddress);
        await Eventually.TrueAsync(() => held.Count == 3);
        foreach (var route in held)
        {
            var tab = route.Request.Frame.Page;
            await tab.RunAndWaitForRequestFinishedAsync(() => route.ContinueAsync(), new() { Predicate = done => done == route.Request });
            await ExpectPhonesAsync(1, tab);
        }

        await ExpectPhonesAsync(1, typed, scanned);
        Assert.Equal(1, _student.Identities);
    }

    [CiFact]
    public async Task A_hidden_tab_that_lost_its_connection_to_newer_tabs_reconnects_only_when_it_is_shown()
    {
        List<IPage> tabs = [];
        for (var i = 0; i <= Classroom.MaxConnectionsPerPhone; i++)
        {
            tabs.Add(await _student.OpenTabAsync(comparison.ScannedAddress));
            await ExpectPhonesAsync(1, tabs[i]);
            await SetHiddenAsync(tabs[i], true);
        }

        await Expect(tabs[0].Locator("#state")).ToContainTextAsync("Reconnecting");
        Assert.True(await tabs[0].EvaluateAsync<bool>("() => window.source.readyState === EventSource.CLOSED"));

        await SetHiddenAsync(tabs[0], false);

        await ExpectPhonesAsync(1, tabs[0]);
        Assert.Equal(1, _student.Identities);
    }
}
