using Failover.BrowserTests.Support;
using Failover.Operations;
using static Failover.BrowserTests.Support.SmallCluster;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>The audit trail must not look complete after the cluster has dropped records.</summary>
public sealed class AuditRetentionTests(Chromium chromium)
{
    private const string Name = "reports";
    private const string Other = "billing";
    private const int Retained = 1_000;

    [Fact]
    public async Task Only_the_last_page_of_a_truncated_trail_states_that_older_records_are_not_retained()
    {
        chromium.Require();
        await using var cluster = new SmallCluster(failover => failover.AddElection(Name).AddElection(Other));
        await cluster.StartAsync([Name, Other]);
        var page = await cluster.OpenAsync(chromium);
        var (list, older) = (page.Page.Locator("#audit-list"), page.Page.Locator("#audit-older"));
        var notice = list.GetByText("Older records are not retained.");
        await Expect(page.Page.Locator("#audit-place")).ToContainTextAsync("Records 1 to");
        await Expect(notice).ToHaveCountAsync(0);

        await AddRecordsAsync(Name, 20);
        await AddRecordsAsync(Other, Retained - 20);
        await Expect(page.Page.Locator("#audit-place")).ToContainTextAsync($"to {cluster.Operations.Status.AuditCount}");
        await Expect(notice).ToHaveCountAsync(0);

        await page.Page.Locator("#audit-election").SelectOptionAsync(Name);
        await Expect(list.Locator("tbody tr").First).ToContainTextAsync(Name);
        await Expect(notice).ToHaveCountAsync(0);
        await older.ClickAsync();

        await Expect(older).ToBeDisabledAsync();
        await Expect(notice).ToBeVisibleAsync();
        await cluster.View.CheckOnPhoneAsync("audit-last-page", fullPage: true);
        cluster.View.AssertClean();

        async Task AddRecordsAsync(string election, int count)
        {
            OperatorCommand[] commands =
                [.. Enumerable.Range(0, count).Select(_ => new OperatorCommand.SetPolicy(election, PromotionPolicy.Automatic, By("ann")))];
            foreach (var batch in commands.Chunk(20))
            {
                await Task.WhenAll(batch.Select(cluster.ExecuteAsync));
            }
        }
    }
}
