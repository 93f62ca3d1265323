using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests.Support;

/// <summary>The browser of one student's phone, which can have several tabs.</summary>
internal sealed class StudentBrowser(WatchedPage view) : IAsyncDisposable
{
    /// <summary>Exposes the newest event stream. A hidden tab also misses changes of the storage, as if it were suspended.</summary>
    private const string Instrumentation = """
        window.EventSource = class extends EventSource {
          constructor(url) {
            super(url);
            window.source = this;
          }
        };
        addEventListener('storage', event => document.hidden && event.stopImmediatePropagation());
        """;

    public IBrowserContext Context => view.Page.Context;

    /// <summary>The number of different identities with which the tabs have requested an event stream.</summary>
    public int Identities => view.Requested.Where(url => url.Contains("/events?", StringComparison.Ordinal)).Distinct().Count();

    public static async Task<StudentBrowser> OpenAsync(Chromium chromium) => new(await chromium.OpenAsync(360, height: 740));

    /// <summary>Headless Chromium treats every tab as visible, so this simulates the change.</summary>
    public static async Task SetHiddenAsync(IPage tab, bool isHidden) => await tab.EvaluateAsync(
        """
        value => {
          Object.defineProperty(document, 'hidden', { value, configurable: true });
          document.dispatchEvent(new Event('visibilitychange'));
        }
        """,
        isHidden);

    /// <summary>Waits until each tab is connected, and shows a number of phones.</summary>
    public static async Task ExpectPhonesAsync(int count, params IPage[] tabs)
    {
        foreach (var tab in tabs)
        {
            await Expect(tab.Locator("#present")).ToHaveTextAsync(count == 1 ? "1 phone connected." : $"{count} phones connected.");
            await Expect(tab.Locator("#join")).ToBeHiddenAsync();
        }
    }

    public async Task<IPage> OpenTabAsync(string url)
    {
        var tab = await Context.NewPageAsync();
        await tab.AddInitScriptAsync(Instrumentation);
        await tab.GotoAsync(url);
        return tab;
    }

    public ValueTask DisposeAsync() => view.DisposeAsync();
}
