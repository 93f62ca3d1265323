using Failover.BrowserTests.Support;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>
/// Uses a dedicated cluster, because a leader that resigns is not a candidate for a while, which would disturb other tests.
/// </summary>
public sealed class ResignationTests(Chromium chromium) : IAsyncLifetime
{
    private readonly Cluster _cluster = new("--Failover:Quarantine:AfterResignation=00:10:00");

    public async ValueTask InitializeAsync()
    {
        chromium.Require();
        await _cluster.StartAsync();
    }

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    [LongFact]
    public async Task Resign()
    {
        var leader = await _cluster.LeaderAsync();
        await using var view = await OpenAsync(leader);
        var page = new OperatorPage(view);

        await page.OpenDialogAsync("resign");
        await page.SendAsync();
        Assert.True(await page.Dialog.Locator("input[name=reason]:invalid").IsVisibleAsync(), "The form must require a reason.");
        await page.ReasonAsync("it is slow");
        await page.SubmitAsync("Resign", $"{leader} no longer leads dispatcher; its term 1 is over.");

        await Expect(page.Election).ToContainTextAsync("term 2");
        await Expect(page.Election).Not.ToContainTextAsync($"{leader} leads");
        await Expect(page.Election).ToContainTextAsync($"{leader} is quarantined for");
        Assert.NotEqual(leader, await _cluster.LeaderAsync());
        await Expect(page.Audit("resignation-began")).ToContainTextAsync("anonymous · it is slow");
        await Expect(page.Audit("promoted")).ToHaveCountAsync(2);
        view.AssertClean();
    }

    private async Task<WatchedPage> OpenAsync(string member)
    {
        var view = await chromium.OpenAsync();
        await view.GoAsync(_cluster.Address(member));
        return view;
    }
}
