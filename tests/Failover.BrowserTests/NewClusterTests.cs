using Failover.BrowserTests.Support;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>Reinitializes a cluster. The cluster is not shared, because its old records and tasks would mislead later tests.</summary>
public sealed class NewClusterTests(Chromium chromium)
{
    [LongFact]
    public async Task A_reinitialized_cluster_is_shown_without_the_old_audit_trail()
    {
        chromium.Require();
        await using var cluster = new Cluster();
        await cluster.StartAsync();
        await using var view = await chromium.OpenAsync();
        await view.GoAsync(cluster.Address("n1"));
        for (var times = 0; times < 10; times++)
        {
            // Write more records than the new cluster will have at first.
            await cluster.ActAsync("n1", "elections/dispatcher/pause", new { reason = "the old cluster" });
            await cluster.ActAsync("n1", "elections/dispatcher/resume", new { });
        }

        var trail = view.Page.Locator("#audit-list");
        await Expect(trail).ToContainTextAsync("the old cluster");
        await cluster.WipeAsync();
        await new OperatorPage(view).ExpectOutdatedAsync("Disconnected");
        cluster.StartAll();

        await Expect(view.Page.Locator("#connection")).ToContainTextAsync("Live from n1");
        await Expect(trail).Not.ToContainTextAsync("the old cluster");
        await Expect(trail).ToContainTextAsync("promoted");
        view.AssertNoFault();
    }
}
