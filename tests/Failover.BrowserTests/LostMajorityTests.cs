using Failover.BrowserTests.Support;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>The page does not advise ending a healthy leader's process if the majority is lost during a handover.</summary>
public sealed class LostMajorityTests(Chromium chromium)
{
    [Fact]
    public async Task A_handover_that_loses_the_majority_names_the_missing_voters_and_not_the_leader()
    {
        chromium.Require();
        await using var cluster = new SlowReleaseCluster();
        await cluster.StartAsync();
        await using var app = Fleet.Serve(cluster.Leader);
        await app.StartAsync(TestContext.Current.CancellationToken);
        await using var view = await chromium.OpenAsync();
        await view.GoAsync(app.Urls.Single());
        var page = new OperatorPage(view);

        await page.OpenDialogAsync("hand-over");
        await page.SendAsync();
        await cluster.WaitForHandoverAsync();
        await cluster.LoseMajorityAsync();
        cluster.ExpireCommands();

        await Expect(page.Response).ToContainTextAsync("The outcome is unknown.");
        var response = await page.Response.InnerTextAsync();
        Assert.DoesNotContain("end the process", response, StringComparison.Ordinal);
        Assert.Contains("1 of 3 members are reachable", response, StringComparison.Ordinal);
        view.AssertNoFault();
    }
}
