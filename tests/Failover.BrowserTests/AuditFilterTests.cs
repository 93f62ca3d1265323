using Failover.BrowserTests.Support;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>The audit trail of a partition set or a group, which lacks the records of its partitions or keys.</summary>
public sealed class AuditFilterTests(Chromium chromium)
{
    [Fact]
    public async Task A_partition_set_and_a_group_lead_to_the_records_of_their_elections()
    {
        chromium.Require();
        await using var cluster = new SmallCluster(failover => failover
            .AddPartitionedLeaderService<Fleet.IdleService>("orders", 2)
            .AddElectionGroup("tenant"));
        await cluster.StartAsync(["orders.0", "orders.1"]);
        await cluster.Members["n1"].Groups.JoinAsync("tenant", "acme", TestContext.Current.CancellationToken);
        await cluster.Members.WaitForLeaderAsync("tenant~acme");
        var page = await cluster.OpenAsync(chromium);
        var list = page.Page.Locator("#audit-list");

        await FilterAsync("tenant");
        await Expect(list).ToContainTextAsync("tenant~* is an election group, and records belong to single keys.");

        // The table of elections would find the set by this part of its name.
        await FilterAsync("order");
        await Expect(list).ToHaveTextAsync("There are no records.");

        await FilterAsync("orders");
        await Expect(list.Locator(".empty")).ToHaveTextAsync(
            "orders is a partition set, and records belong to single partitions. " +
            "Expand it under Elections, expand a partition, and click Audit trail.");
        await Expect(list).ToContainTextAsync("partition set created");
        await cluster.View.CheckOnPhoneAsync("audit-set", fullPage: true);

        await page.Page.Locator("tbody.set[data-key='set:orders'] .disclosure").ClickAsync();
        await page.Row("orders.1").Locator(".disclosure").ClickAsync();
        await page.Row("orders.1").Locator("[data-do=audit]").ClickAsync();

        await Expect(page.Audit("promoted")).ToContainTextAsync("orders.1");
        await Expect(list.Locator(".empty")).ToHaveCountAsync(0);
        cluster.View.AssertClean();

        Task FilterAsync(string name) => page.Page.EvaluateAsync("name => { location.hash = `audit=${name}`; }", name);
    }
}
