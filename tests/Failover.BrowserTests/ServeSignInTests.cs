using Failover.BrowserTests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>Several people use the dashboard of <c>failover serve</c> in one browser.</summary>
public sealed class ServeSignInTests(Chromium chromium, ServedVoter voter) : IClassFixture<ServedVoter>
{
    [Theory]
    [InlineData("short")]
    [InlineData("markup")]
    [InlineData("long")]
    public async Task The_header_shows_the_name_that_the_audit_trail_records(string kind)
    {
        var name = kind switch { "markup" => ServedVoter.MarkupName, "long" => ServedVoter.LongName, _ => "alice" };
        await using var view = await chromium.OpenAsync();

        await SignInAsync(view.Page, $"{voter.Address}/failover/", name);

        foreach (var (width, scheme) in new[] { (360, ColorScheme.Light), (360, ColorScheme.Dark), (700, ColorScheme.Dark), (960, ColorScheme.Light) })
        {
            await view.ShowOnAsync(width, 700, scheme);
            await view.ScreenshotAsync($"user-{kind}-{width}-{scheme}", fullPage: false);
            Assert.Empty(await PageCheck.ProblemsAsync(view.Page));
            await Expect(SignOutButton(view.Page)).ToBeInViewportAsync(new() { Ratio = 1 });
        }

        Assert.Equal([name], await PauseAsync(view));
        view.AssertNoFault();
    }

    [Fact]
    public async Task A_sign_out_clears_the_cookie_and_another_tabs_next_command_is_rejected()
    {
        await using var view = await chromium.OpenAsync();
        var other = await view.Page.Context.NewPageAsync();
        await SignInAsync(other, $"{voter.Address}/failover/sign-in", "alice");
        await SignInAsync(view.Page, $"{voter.Address}/failover/sign-in", "bob");
        Assert.Equal(["/failover"], await CookiePathsAsync(other));
        var page = new OperatorPage(view);
        await page.OpenDialogAsync("pause");
        await page.ReasonAsync("after the sign-out");

        await SignOutAsync(other);

        await page.SubmitRejectedAsync("You are not signed in. Nothing was done.", "Authentication is required");
        Assert.Empty(await voter.ActorsAsync("after the sign-out"));
        await page.ExpectOutdatedAsync("Signed out");

        // A new size draws the page again.
        await view.ShowOnAsync(360, 700, ColorScheme.Light);
        await Expect(view.Page.Locator("#user")).ToBeHiddenAsync();

        await SignInAsync(other, $"{voter.Address}/failover/", "bob");
        await Expect(Name(view.Page)).ToHaveTextAsync("bob");
        view.AssertNoFault();
    }

    [Theory]
    [InlineData("/failover/sign-in", "/failover/sign-in")]
    [InlineData("/failover/sign-in/", "/failover/sign-in")]
    [InlineData("/Failover/sign-in", "/failover/sign-in")]
    [InlineData("/failover/sign-in", "/failover/sign-in/")]
    public async Task The_latest_sign_in_counts_in_every_tab(string first, string second)
    {
        await using var view = await chromium.OpenAsync();
        await SignInAsync(view.Page, voter.Address + first, "alice");

        // The permissions are also read again after a minute, which must not be what updates the name.
        await view.Page.EvaluateAsync("() => { const now = performance.now(); performance.now = () => now; }");
        await SignInAsync(await view.Page.Context.NewPageAsync(), voter.Address + second, "bob");

        await Expect(Name(view.Page)).ToHaveTextAsync("bob");
        Assert.Equal(["bob"], await PauseAsync(view));
    }

    /// <summary>A cookie's path is case-sensitive and an endpoint's is not, so another spelling would reveal any second cookie.</summary>
    [Fact]
    public async Task No_address_lets_a_viewer_act_as_the_previous_user()
    {
        await using var view = await chromium.OpenAsync();
        var other = await view.Page.Context.NewPageAsync();
        var form = other.APIRequest.CreateFormData().Set("token", ServedVoter.TokenOf("alice"));
        var atRoot = await other.APIRequest.PostAsync($"{voter.Address}/sign-in", new() { Form = form });
        Assert.Equal(404, atRoot.Status);
        await SignInAsync(other, $"{voter.Address}/Failover/", "alice");
        await SignInAsync(view.Page, $"{voter.Address}/failover/sign-in", ServedVoter.Viewer);

        await view.Page.GotoAsync($"{voter.Address}/Failover/");

        await Expect(view.Page).ToHaveTitleAsync("Sign in to Failover");
        Assert.Equal(["/failover"], await CookiePathsAsync(view.Page));
    }

    [Fact]
    public async Task A_viewers_sign_in_disables_the_commands_of_another_tab()
    {
        await using var view = await chromium.OpenAsync();
        await SignInAsync(view.Page, $"{voter.Address}/failover/", "alice");

        await SignInAsync(await view.Page.Context.NewPageAsync(), $"{voter.Address}/failover/sign-in", ServedVoter.Viewer);

        await Expect(Name(view.Page)).ToHaveTextAsync(ServedVoter.Viewer);
        await Expect(view.Page.Locator("button[data-act=pause]").First).ToBeDisabledAsync();
        await SignOutAsync(view.Page);
    }

    [Theory]
    [InlineData("127.0.0.1")]
    [InlineData("localhost")]
    public async Task A_site_on_another_port_or_host_cannot_sign_out(string host)
    {
        await using var site = await PathProxy.StartAsync("/unused/", $"{voter.Address}/");
        await using var view = await chromium.OpenAsync();
        await SignInAsync(view.Page, $"{voter.Address}/failover/sign-in", "alice");
        var other = await view.Page.Context.NewPageAsync();
        await other.GotoAsync($"http://{host}:{new Uri(site.Address).Port}/");
        var url = $"{voter.Address}/failover/sign-out";

        await other.EvaluateAsync(
            """
            url => Promise.allSettled(['cors', 'no-cors'].map(mode =>
              fetch(url, { method: 'POST', mode, credentials: 'include' })))
            """,
            url);
        await other.SetContentAsync($"<form method=post action='{url}'><button>Send</button></form>");
        var posted = await other.RunAndWaitForResponseAsync(() => other.Locator("button").ClickAsync(), url);

        Assert.Equal(403, posted.Status);
        Assert.Equal(["/failover"], await CookiePathsAsync(other));
        Assert.Equal(["alice"], await PauseAsync(view));
    }

    [Theory]
    [InlineData("/failover/", "/failover/", "", "sign-in", "/failover")]
    [InlineData("/ops/", "/failover/", "", "sign-in/", "/ops")]
    [InlineData("/", "/failover/", "", "sign-in", "/")]
    [InlineData("/a/ops/", "/", "failover/", "failover/sign-in/", "/a/ops/failover")]
    public async Task Users_sign_in_and_out_behind_a_proxy(string published, string target, string first, string second, string cookie)
    {
        await using var proxy = await PathProxy.StartAsync(published, voter.Address + target);
        await using var view = await chromium.OpenAsync();
        await SignInAsync(view.Page, proxy.Address + published + first, "alice");
        var other = await view.Page.Context.NewPageAsync();

        await SignInAsync(other, proxy.Address + published + second, "bob");

        await Expect(Name(view.Page)).ToHaveTextAsync("bob");
        Assert.Equal([cookie], await CookiePathsAsync(other));

        await SignOutAsync(other);

        await new OperatorPage(view).ExpectOutdatedAsync("Signed out");
        Assert.Empty(proxy.Unpublished);
    }

    [Fact]
    public async Task A_failed_sign_out_is_reported()
    {
        await using var view = await chromium.OpenAsync();
        await SignInAsync(view.Page, $"{voter.Address}/failover/", "alice");
        await view.Page.RouteAsync("**/sign-out", route => route.FulfillAsync(new() { Status = 502, Body = "Bad gateway" }));

        await SignOutButton(view.Page).ClickAsync();

        await Expect(new OperatorPage(view).Toasts).ToContainTextAsync("The sign-out failed. You may still be signed in.");
        await Expect(Name(view.Page)).ToHaveTextAsync("alice");
    }

    /// <summary>Cookies ignore the port, so the member also receives the one that was set at the proxy's root.</summary>
    [Fact]
    public async Task A_sign_out_that_reveals_an_earlier_sign_in_is_reported()
    {
        await using var proxy = await PathProxy.StartAsync("/", $"{voter.Address}/failover/");
        await using var view = await chromium.OpenAsync();
        await SignInAsync(view.Page, $"{proxy.Address}/", "alice");
        await SignInAsync(view.Page, $"{voter.Address}/failover/sign-in", ServedVoter.Viewer);

        await SignOutButton(view.Page).ClickAsync();

        await Expect(new OperatorPage(view).Toasts).ToContainTextAsync(
            "You may still be signed in.This browser also has a sign-in as alice");
        await Expect(Name(view.Page)).ToHaveTextAsync("alice");
        await view.CheckOnPhoneAsync("still-signed-in");

        await view.Page.GotoAsync($"{proxy.Address}/");
        await SignOutAsync(view.Page);
    }

    [Fact]
    public async Task A_sign_out_whose_result_cannot_be_checked_is_reported()
    {
        await using var view = await chromium.OpenAsync();
        await SignInAsync(view.Page, $"{voter.Address}/failover/", "alice");
        await view.Page.RouteAsync("**/permissions", route => route.AbortAsync());

        await SignOutButton(view.Page).ClickAsync();

        await Expect(new OperatorPage(view).Toasts).ToContainTextAsync(
            "The sign-out could not be confirmed. You may still be signed in.");
        await Expect(view.Page.Locator("main")).ToBeHiddenAsync();
        await view.CheckOnPhoneAsync("sign-out-not-confirmed");
    }

    private static ILocator Name(IPage page) => page.Locator("#user bdi");

    private static ILocator SignOutButton(IPage page) => page.GetByRole(AriaRole.Button, new() { Name = "Sign out" });

    private static async Task<string[]> CookiePathsAsync(IPage page) =>
        [.. (await page.Context.CookiesAsync()).Select(cookie => cookie.Path).Order(StringComparer.Ordinal)];

    private static async Task SignInAsync(IPage page, string url, string user)
    {
        await page.GotoAsync(url);
        await page.GetByLabel("Token").FillAsync(ServedVoter.TokenOf(user));
        await page.GetByRole(AriaRole.Button, new() { Name = "Sign in" }).ClickAsync();
        await Expect(Name(page)).ToHaveTextAsync(user);
    }

    private static async Task SignOutAsync(IPage page)
    {
        await SignOutButton(page).ClickAsync();
        await Expect(page).ToHaveTitleAsync("Sign in to Failover");
        Assert.Empty(await CookiePathsAsync(page));
    }

    /// <summary>Pauses and resumes the election, and returns the actors whom the audit trail names for the pause.</summary>
    private async Task<string[]> PauseAsync(WatchedPage view)
    {
        var (page, reason) = (new OperatorPage(view), TestContext.Current.Test!.UniqueID);
        await page.OpenDialogAsync("pause");
        await page.ReasonAsync(reason);
        await page.SubmitAsync("Pause", "dispatcher is paused");
        await page.OpenDialogAsync("resume");
        await page.SubmitAsync("Resume", "dispatcher is resumed");
        return await voter.ActorsAsync(reason);
    }
}
