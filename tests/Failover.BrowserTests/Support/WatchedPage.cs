using System.Collections.Concurrent;
using Microsoft.Playwright;

namespace Failover.BrowserTests.Support;

/// <summary>A page that records its errors and requests.</summary>
public sealed class WatchedPage : IAsyncDisposable
{
    private const string ScreenshotsVariable = "FAILOVER_TEST_PICTURES";

    private readonly IBrowserContext _context;
    private readonly ConcurrentQueue<string> _errors = new();
    private readonly ConcurrentQueue<string> _faults = new();

    public WatchedPage(IBrowserContext context, IPage page)
    {
        _context = context;
        Page = page;
        page.PageError += (_, error) => _faults.Enqueue(error);
        page.Dialog += async (_, dialog) =>
        {
            _faults.Enqueue($"script ran: {dialog.Message}");
            await dialog.DismissAsync();
        };
        page.Console += (_, message) =>
        {
            if (message.Type is "error" or "warning")
            {
                _errors.Enqueue(message.Text);
            }
        };
        context.Request += (_, request) => Requested.Enqueue(request.Url);
    }

    public IPage Page { get; }

    /// <summary>The URLs that the page requested.</summary>
    public ConcurrentQueue<string> Requested { get; } = new();

    /// <summary>Locates an element by its role and accessible name.</summary>
    public ILocator Role(AriaRole role, string name) => Page.GetByRole(role, new PageGetByRoleOptions { Name = name });

    /// <summary>Opens a member's dashboard, and waits until it is live.</summary>
    public async Task GoAsync(string member)
    {
        await Page.GotoAsync($"{member}/failover/", new PageGotoOptions { WaitUntil = WaitUntilState.Commit });
        await Assertions.Expect(Page.Locator("#connection")).ToContainTextAsync("Live from");
    }

    /// <summary>Sets the viewport size and the preferred color scheme.</summary>
    public async Task ShowOnAsync(int width, int height, ColorScheme scheme)
    {
        await Page.SetViewportSizeAsync(width, height);
        await Page.EmulateMediaAsync(new PageEmulateMediaOptions { ColorScheme = scheme });
    }

    /// <summary>Saves a screenshot for manual review, if <see cref="ScreenshotsVariable"/> names a directory.</summary>
    public async Task ScreenshotAsync(string name, bool fullPage = true)
    {
        if (Environment.GetEnvironmentVariable(ScreenshotsVariable) is { Length: > 0 } directory)
        {
            await Page.ScreenshotAsync(new PageScreenshotOptions
            {
                Path = Path.Combine(directory, $"{name}.png"),
                FullPage = fullPage,
                Animations = ScreenshotAnimations.Disabled,
            });
        }
    }

    /// <summary>Checks the dashboard at 360 pixels in both themes, and saves a screenshot of each.</summary>
    public async Task CheckOnPhoneAsync(string name, bool fullPage = false)
    {
        foreach (var scheme in (ColorScheme[])[ColorScheme.Light, ColorScheme.Dark])
        {
            await ShowOnAsync(360, 800, scheme);
            await ScreenshotAsync($"{name}-360-{scheme}", fullPage);
            Assert.Empty(await PageCheck.ProblemsAsync(Page));
        }
    }

    /// <summary>
    /// Asserts that no exception was thrown and no injected script ran. Console errors are allowed, because a lost member causes them.
    /// </summary>
    public void AssertNoFault() => Assert.Empty(_faults);

    /// <summary>Like <see cref="AssertNoFault"/>, but also requires an empty console.</summary>
    public void AssertClean()
    {
        AssertNoFault();
        Assert.Empty(_errors);
    }

    public async ValueTask DisposeAsync() => await _context.DisposeAsync();
}
