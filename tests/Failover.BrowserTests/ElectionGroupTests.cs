using System.Net;
using Failover.BrowserTests.Support;
using Failover.Operations;
using Failover.Testing;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

public sealed class ElectionGroupTests(Chromium chromium)
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_group_is_one_row_whose_elections_can_be_probed_and_approved()
    {
        chromium.Require();
        await using var members = new TestCluster(
            1,
            failover => failover.AddElectionGroup("tenant", tenant => tenant.Promotion.Policy = PromotionPolicy.OperatorApprovedName),
            TolerantTimings.Apply);
        await members.StartAsync();
        await members.JoinAsync("w1");
        await members["w1"].Groups.SetAsync("tenant", ["acme", "Ann@example.com", "東京"], Token);
        await members.WaitForLeaderAsync("tenant~acme");
        await members["n1"].Groups.JoinAsync("tenant", "acme", Token);
        await using var app = Fleet.Serve(members["n1"]);
        await app.StartAsync(Token);
        using var http = new HttpClient { BaseAddress = new Uri($"{app.Urls.Single()}/failover/elections/tenant~acme/") };
        await using var view = await chromium.OpenAsync();
        await view.GoAsync(app.Urls.Single());
        var page = new OperatorPage(view);
        var group = view.Page.Locator("tbody.set");

        await Expect(group).ToContainTextAsync("tenant~* 3 elections");
        await Expect(page.Rows).ToHaveCountAsync(0);
        await group.Locator(".disclosure").ClickAsync();
        await Expect(page.Rows).ToHaveCountAsync(3);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, (await http.GetAsync("is-leader", Token)).StatusCode);

        await members["w1"].Groups.LeaveAsync("tenant", "acme", Token);
        await Expect(group).ToContainTextAsync("2 of 3 led");
        await view.ScreenshotAsync("election-group");
        await page.Row("tenant~acme").Locator("button[data-act='approve']").First.ClickAsync();
        await page.SubmitAsync("Approve", "leads in term 2");

        await Expect(group).ToContainTextAsync("3 of 3 led");
        await members.WaitForLeaderAsync("tenant~acme", afterTerm: 1);
        Assert.Equal(HttpStatusCode.OK, (await http.GetAsync("is-leader", Token)).StatusCode);
        view.AssertNoFault();
    }
}
