using Failover.BrowserTests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>A dashboard whose user has been signed out. The page's clock is paused, and advances only when a test moves it.</summary>
public sealed class SignedOutTests(Chromium chromium) : IAsyncLifetime
{
    private const string RecordRequests =
        """
        const send = window.fetch;
        window.requests = [];
        window.fetch = (...args) => {
          const request = { second: Math.round(performance.now() / 1000), isDone: false };
          window.requests.push(request);
          return send(...args).finally(() => { request.isDone = true; });
        };
        """;

    private readonly OpenIdConnectSite _site = new();
    private WatchedPage? _view;

    private WatchedPage View => _view!;

    private IPage Page => View.Page;

    private ILocator Connection => Page.Locator("#connection");

    private ILocator Notice => Page.Locator("#notice");

    public async ValueTask InitializeAsync()
    {
        _view = await chromium.OpenAsync();
        await _site.StartAsync();
        var now = TimeProvider.System.GetUtcNow().UtcDateTime;
        await Page.Clock.InstallAsync(new() { TimeDate = now.AddHours(-1) });
        await Page.Clock.PauseAtAsync(now);
        await Page.AddInitScriptAsync(RecordRequests);
        await View.GoAsync(_site.Address);
        await Eventually.TrueAsync(() => _site.OpenStreams == 1);
        await WaitForResponsesAsync();
    }

    public async ValueTask DisposeAsync()
    {
        if (_view is not null)
        {
            await _view.DisposeAsync();
        }

        await _site.DisposeAsync();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_redirected_page_retries_after_15_seconds_and_then_every_five_minutes(bool isHidden)
    {
        await SetHiddenAsync(isHidden);
        await EndSessionAsync();
        await Eventually.TrueAsync(() => _site.OpenStreams == 0);
        await Expect(Page).ToHaveTitleAsync("Signed out · Failover");

        Assert.InRange(await SecondsToNextRequestAsync(skip: 10), 15, 20);
        Assert.InRange(await SecondsToNextRequestAsync(skip: 295), 300, 305);
        Assert.InRange(await SecondsToNextRequestAsync(skip: 295), 300, 305);

        // The first sign-in succeeded, and the others have left their cookies.
        Assert.Equal(5, _site.SignIns);
        Assert.InRange((await Page.Context.CookiesAsync()).Count, 8, 12);
        View.AssertNoFault();
    }

    [Fact]
    public async Task A_redirected_page_is_marked_as_outdated_until_the_user_signs_in()
    {
        await Page.Locator("#times-window").SelectOptionAsync("60");
        await TickAsync();
        await EndSessionAsync();

        await Expect(Notice).ToContainTextAsync("You are signed out. This page is out of date.");
        await Expect(Page.Locator("main")).ToHaveCSSAsync("filter", "grayscale(1)");
        Assert.Empty(await PageCheck.ProblemsAsync(Page));
        await View.ScreenshotAsync("signed-out");

        // None of these actions may begin another sign-in.
        string[] before = [.. _site.Redirected];
        await SetHiddenAsync(true);
        await SetHiddenAsync(false);
        await Page.GetByLabel("Filter by election").SelectOptionAsync("dispatcher");
        await TickAsync();
        Assert.Equal(before, _site.Redirected);

        await View.Role(AriaRole.Button, "Sign in").ClickAsync();

        await Expect(Connection).ToContainTextAsync("Live from n1");
        await Expect(Page.Locator("#times-window")).ToHaveValueAsync("60");
        View.AssertNoFault();
    }

    [Fact]
    public async Task The_name_of_an_applications_user_is_shown_without_a_sign_out_until_the_login_expires()
    {
        await Expect(Page.Locator("#user")).ToHaveTextAsync("User: alice");
        await Expect(View.Role(AriaRole.Button, "Sign out")).ToHaveCountAsync(0);

        await EndSessionAsync();

        await Expect(Page.Locator("#user")).ToBeHiddenAsync();
    }

    [Fact]
    public async Task The_page_resumes_after_a_sign_in_in_another_tab()
    {
        await EndSessionAsync();
        var other = await Page.Context.NewPageAsync();
        await other.GotoAsync($"{_site.Address}/account");
        await Expect(other.Locator("body")).ToHaveTextAsync("The account page");
        await other.CloseAsync();

        await SecondsToNextRequestAsync(skip: 10);

        await Expect(Connection).ToContainTextAsync("Live from n1");
        await Expect(Page).ToHaveTitleAsync("Failover");
        await Expect(Page.Locator("main")).ToHaveCSSAsync("filter", "none");
        await Eventually.TrueAsync(() => _site.OpenStreams == 1);

        // The next redirect starts with the short delay again.
        await EndSessionAsync();
        Assert.InRange(await SecondsToNextRequestAsync(skip: 10), 15, 20);
    }

    [Fact]
    public async Task A_redirected_command_is_not_repeated_and_stops_the_polls()
    {
        var page = await OpenPauseDialogAsync();
        await Page.Context.ClearCookiesAsync();

        await page.SubmitRejectedAsync("You are not signed in. Nothing was done.", "Sign in again");
        await page.SubmitRejectedAsync("You are not signed in. Nothing was done.", "Sign in again");
        await TickUntilAsync(Connection, "Signed out");

        Assert.Equal(2, _site.SignIns);
    }

    [Fact]
    public async Task A_command_whose_retry_is_redirected_still_has_an_unknown_outcome()
    {
        var page = await OpenPauseDialogAsync();
        await Page.RouteAsync("**/pause", route => route.AbortAsync(), new() { Times = 1 });
        await Page.Context.ClearCookiesAsync();

        await page.SendAsync();

        await TickUntilAsync(page.Response, "The command may have been executed");
    }

    [Theory]
    [InlineData(401, "You are signed out", "Signed out", 0)]
    [InlineData(403, "This page is out of date", "Disconnected", 1)]
    [InlineData(502, "The connection to n1 is lost", "Disconnected", 1)]
    public async Task Other_errors_do_not_delay_the_polls(int status, string notice, string title, int links)
    {
        _site.FailsWith = status;

        await TickUntilAsync(Notice, notice);

        await new OperatorPage(View).ExpectOutdatedAsync(title);
        await Expect(View.Role(AriaRole.Link, "Go to n2")).ToHaveCountAsync(links);
        Assert.InRange(await SecondsToNextRequestAsync(skip: 0), 0, 3);
        _site.FailsWith = null;
        Assert.InRange(await SecondsToNextRequestAsync(skip: 0), 0, 3);
        await TickUntilAsync(Connection, "Live from n1");
    }

    private async Task<OperatorPage> OpenPauseDialogAsync()
    {
        var page = new OperatorPage(View);
        await page.OpenDialogAsync("pause");
        await page.ReasonAsync("maintenance");
        return page;
    }

    private async Task EndSessionAsync()
    {
        await WaitForResponsesAsync();
        await Page.Context.ClearCookiesAsync();
        await TickUntilAsync(Connection, "Signed out");
    }

    private Task SetHiddenAsync(bool isHidden) => new OperatorPage(View).SetHiddenAsync(isHidden);

    /// <summary>Returns the time from the last request to the next. A timer that is due in the skipped time fires at its end.</summary>
    private async Task<int> SecondsToNextRequestAsync(int skip)
    {
        var before = await RequestTimesAsync();
        await Page.Clock.FastForwardAsync(skip * 1000L);
        await Eventually.TrueAsync("the page sent no request", async () =>
        {
            await TickAsync();
            return (await RequestTimesAsync()).Length > before.Length;
        });
        return (await RequestTimesAsync())[before.Length] - before[^1];
    }

    private Task<int[]> RequestTimesAsync() => Page.EvaluateAsync<int[]>("() => window.requests.map(request => request.second)");

    private Task TickUntilAsync(ILocator element, string text) => Eventually.TrueAsync($"the page does not show '{text}'", async () =>
    {
        await TickAsync();
        return (await element.InnerTextAsync()).Contains(text, StringComparison.Ordinal);
    });

    /// <summary>Advances the clock by a second. Waiting for the responses keeps the next tick from timing them out.</summary>
    private async Task TickAsync()
    {
        await Page.Clock.RunForAsync(1000);
        await WaitForResponsesAsync();
    }

    private Task WaitForResponsesAsync() => Eventually.TrueAsync(
        "a request has no response", () => Page.EvaluateAsync<bool>("() => window.requests.every(request => request.isDone)"));
}
