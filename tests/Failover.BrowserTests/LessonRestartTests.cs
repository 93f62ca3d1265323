using Failover.BrowserTests.Support;
using Microsoft.Playwright;
using static Failover.BrowserTests.Support.StudentBrowser;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>The lesson's server restarts under open pages. It starts fresh, so that its request numbers repeat after the restart.</summary>
[LiveLesson]
public sealed class LessonRestartTests(Chromium chromium)
{
    private const string ShowsCurrentQrCode = """
        async () => {
          async function pixelsOf(image) {
            await image.decode();
            const canvas = document.createElement('canvas');
            canvas.getContext('2d').drawImage(image, 0, 0, 150, 150);
            return canvas.toDataURL();
          }
          const current = Object.assign(new Image(), { src: 'phones.svg?current' });
          return await pixelsOf(document.getElementById('qr')) === await pixelsOf(current);
        }
        """;

    [CiFact]
    public async Task The_projector_reloads_once_and_old_phone_tabs_vote_again()
    {
        await using var projector = await chromium.OpenAsync(1280, height: 800);
        await using var sleeper = await OpenAsync(chromium);
        await using var watcher = await OpenAsync(chromium);
        await using var comparison = new ComparisonProgram();
        var page = new ComparisonView(projector);
        var address = await comparison.AddressAsync();
        await page.OpenIdleAsync(address);
        var oldTab = await sleeper.OpenTabAsync(comparison.ScannedAddress);
        var openTab = await watcher.OpenTabAsync(comparison.ScannedAddress);
        await ExpectPhonesAsync(2, oldTab, openTab);
        await CrashAndApproveAsync(page, oldTab);
        await SetHiddenAsync(oldTab, true);

        await comparison.RestartAsync();

        await Expect(page.Page.Locator("#code")).ToHaveTextAsync(comparison.Phones.Code);
        Assert.True(await page.Page.EvaluateAsync<bool>(ShowsCurrentQrCode), "The QR code is outdated.");

        // One student scans the new code while the browser still has the old identity, and then returns to the old tab.
        var newTab = await sleeper.OpenTabAsync(comparison.ScannedAddress);
        await ExpectPhonesAsync(1, newTab);
        await SetHiddenAsync(oldTab, false);
        await ExpectPhonesAsync(1, oldTab);

        // The other one types the new code.
        await Expect(openTab.Locator("#state")).ToContainTextAsync("Join again");
        await openTab.Locator("#code").PressSequentiallyAsync(comparison.Phones.Code);
        await openTab.Locator("#code").PressAsync("Enter");
        await newTab.ReloadAsync();
        await ExpectPhonesAsync(2, openTab, oldTab, newTab);

        await CrashAndApproveAsync(page, oldTab);

        // The old tab's URL still has the old code.
        await oldTab.ReloadAsync();
        await ExpectPhonesAsync(2, oldTab);
        Assert.Equal(2, sleeper.Identities);
        Assert.Equal(2, projector.Requested.Count(url => url == $"{address}/"));
        projector.AssertNoFault();
    }

    /// <summary>One of the two phones votes, which is no majority, and then the teacher approves.</summary>
    private static async Task CrashAndApproveAsync(ComparisonView page, IPage phone)
    {
        await page.RunAsync("kill-leader");
        await Eventually.TrueAsync("the projector shows the vote", async () =>
        {
            await ComparisonView.ClickIfPresentAsync(phone.Locator(".approve:visible"));
            return await page.Request.GetByText("1 approve, 0 reject; 2 of 2 needed").IsVisibleAsync();
        });
        await Eventually.TrueAsync("the approval has an effect", async () =>
        {
            await ComparisonView.ClickIfPresentAsync(page.Request.Locator(".approve"));
            return await page.Approval.Locator(".leader:not(.nobody)").IsVisibleAsync();
        });
    }
}
