using Failover.BrowserTests.Support;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>A command must not apply to checked rows that a filter has since hidden.</summary>
public sealed class SelectionTests(Chromium chromium)
{
    [Fact]
    public async Task Changing_a_filter_clears_the_selection()
    {
        chromium.Require();
        string[] names = ["billing-1", "billing-2", "billing-3", "orders-1", "orders-2", "orders-3"];
        await using var cluster = new SmallCluster(failover => Array.ForEach(names, name => failover.AddElection(name)));
        await cluster.StartAsync(names);
        var page = await cluster.OpenAsync(chromium);

        await CheckAsync("billing-1");
        await page.Page.GetByLabel("Search elections").FillAsync("orders");
        await ExpectClearedAsync();
        await cluster.View.CheckOnPhoneAsync("selection-cleared", fullPage: true);

        await CheckAsync("orders-1");
        await page.Page.GetByLabel("Filter by member").SelectOptionAsync("n1");
        await ExpectClearedAsync();

        // A link changes the filters without their controls.
        await CheckAsync("orders-1");
        await page.Page.EvaluateAsync("location.hash = 'name=orders&member=n1&state=led'");
        await ExpectClearedAsync();

        // The page size is not a filter.
        await CheckAsync("orders-1");
        await page.Page.EvaluateAsync("location.hash += '&size=10'");
        await Expect(page.Page.Locator("#election-size")).ToHaveValueAsync("10");
        await page.Selection.Locator(".commands").ClickAsync();
        await page.ChooseCommandAsync("pause", "Pause 1 election");
        cluster.View.AssertClean();

        async Task CheckAsync(string name)
        {
            await page.Page.GetByLabel($"Select {name}").CheckAsync();
            await Expect(page.Selection).ToContainTextAsync("1 election selected");
        }

        async Task ExpectClearedAsync()
        {
            await Expect(page.Selection).ToContainTextAsync("The filters select 3 elections");
            await Expect(page.Rows.Locator("input:checked")).ToHaveCountAsync(0);
        }
    }
}
