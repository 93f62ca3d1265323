using Microsoft.Playwright;
using Xunit.v3;

namespace Failover.BrowserTests.Support;

/// <summary>The installed Chromium, in headless mode. The tests are skipped if it is missing.</summary>
public sealed class Chromium : IAsyncLifetime, INotifyTestLifecycleAsync
{
    /// <summary>Generous, because the machine may be busy.</summary>
    public const float TimeoutMs = 60_000;

    private const string PathVariable = "FAILOVER_TEST_CHROMIUM";

    private static readonly string[] Places =
    [
        "/usr/bin/chromium", "/usr/bin/chromium-browser", "/usr/bin/google-chrome",
        "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome", @"C:\Program Files\Google\Chrome\Application\chrome.exe",
    ];

    private IPlaywright? _playwright;
    private IBrowser? _browser;

    public async ValueTask InitializeAsync()
    {
        var path = Environment.GetEnvironmentVariable(PathVariable) ?? Array.Find(Places, File.Exists);
        if (path is null)
        {
            return;
        }

        Assertions.SetDefaultExpectTimeout(TimeoutMs);
        _playwright = await Playwright.CreateAsync();
        _browser = await _playwright.Chromium.LaunchAsync(new BrowserTypeLaunchOptions
        {
            ExecutablePath = path,
            Timeout = TimeoutMs,
            Args =
            [
                "--no-sandbox", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking",
                "--disable-component-update", "--disable-sync",

                // Avoids an extra process per window for the invisible address bar. The other features are Playwright's defaults.
                "--disable-features=WebUIOmniboxPopup,WebUIOmniboxFullPopup,WebUIOmniboxAimPopup,"
                    + "HttpsUpgrades,MediaRouter,NetworkTimeServiceQuerying,OptimizationHints,PaintHolding,Translate",
            ],
        });
    }

    public async ValueTask DisposeAsync()
    {
        if (_browser is not null)
        {
            await _browser.DisposeAsync();
        }

        _playwright?.Dispose();
    }

    public ValueTask OnTestStartingAsync(IXunitTest test) => ValueTask.CompletedTask;

    /// <summary>
    /// Closes the pages that a test has left open. xUnit does not dispose a test whose initialization failed, and its phones would still
    /// be counted in the following tests.
    /// </summary>
    public async ValueTask OnTestFinishedAsync(IXunitTest test)
    {
        foreach (var context in _browser?.Contexts.ToArray() ?? [])
        {
            await context.DisposeAsync();
        }
    }

    /// <summary>Skips the test if no browser is installed.</summary>
    public void Require() =>
        Assert.SkipWhen(_browser is null, $"No Chromium was found at {string.Join(", ", Places)}; set {PathVariable} to its path.");

    /// <summary>Opens a page in a new browser profile.</summary>
    public async Task<WatchedPage> OpenAsync(int width = 1280, int height = 900)
    {
        Require();
        var context = await _browser!.NewContextAsync(new BrowserNewContextOptions
        {
            ViewportSize = new ViewportSize { Width = width, Height = height },
        });
        context.SetDefaultTimeout(TimeoutMs);
        return new WatchedPage(context, await context.NewPageAsync());
    }
}
