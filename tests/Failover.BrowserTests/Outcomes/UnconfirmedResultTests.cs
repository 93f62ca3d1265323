using Failover.BrowserTests.Support;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests.Outcomes;

/// <summary>The page claims no more than it could confirm, and gives only advice that an operator can follow there.</summary>
public sealed class UnconfirmedResultTests(Chromium chromium)
{
    private const string Selection = "**/overview/selection?*";

    private static readonly string[] Names = ["job-1", "job-2", "job-3", "job-4", "job-5", "job-6"];

    [Fact]
    public async Task A_resignation_warns_if_its_election_cannot_be_read_afterwards()
    {
        chromium.Require();
        await using var cluster = await StartAsync(["mail"]);
        var page = await cluster.OpenAsync(chromium);
        await page.OpenDialogAsync("resign");
        await page.ReasonAsync("it is slow");
        await page.Page.RouteAsync(Selection, route => route.AbortAsync());

        await page.SendAsync();

        await ExpectWarningAsync(page, "Resign: done, but the released election could not be read", "Check that it has a leader.");
        await CheckLayoutAsync(cluster.View, "resign-unread");
    }

    [Fact]
    public async Task A_bulk_resignation_warns_if_its_elections_cannot_be_read_afterwards()
    {
        chromium.Require();
        await using var cluster = await StartAsync(Names);
        var page = await OpenBulkAsync(cluster, "resign", "Resign the leadership of 6 elections");
        await page.Page.RouteAsync(Selection, route => route.AbortAsync());

        await page.SendAsync();

        await ExpectWarningAsync(
            page, "6 of 6 elections released, but the released elections could not be read", "Check that they have a leader.");
        await CheckLayoutAsync(cluster.View, "bulk-resign-unread");
    }

    [Fact]
    public async Task A_bulk_resignation_that_is_partly_done_also_warns_if_its_elections_cannot_be_read()
    {
        chromium.Require();
        await using var cluster = await StartAsync(Names);
        var page = await OpenBulkAsync(cluster, "resign", "Resign the leadership of 6 elections");
        await page.Page.RouteAsync(Selection, route => route.AbortAsync());
        await page.Page.RouteAsync("**/bulk/resign", new FaultyConnection(Ending.LaterBatchFails).HandleAsync);

        await page.SubmitRejectedAsync("5 of 6 elections released.", "1 failed.");

        Assert.EndsWith(
            "The released elections could not be read. Check that they have a leader.",
            await page.Response.InnerTextAsync(),
            StringComparison.Ordinal);
        await CheckLayoutAsync(cluster.View, "bulk-resign-partly-unread");
    }

    [Fact]
    public async Task A_bulk_resignation_that_has_released_nothing_has_no_elections_to_read()
    {
        chromium.Require();
        await using var cluster = await StartAsync(Names);
        var page = await OpenBulkAsync(cluster, "resign", "Resign the leadership of 6 elections");
        await page.Page.RouteAsync(Selection, route => route.AbortAsync());
        await page.Page.RouteAsync("**/bulk/resign", FaultyConnection.FailAsUnavailableAsync);

        await page.SubmitRejectedAsync("Nothing was done.", "No coordinator");

        await Expect(page.Response).Not.ToContainTextAsync("could not be read");
    }

    [Fact]
    public async Task A_balance_that_the_browser_has_resent_does_not_deny_its_handovers()
    {
        chromium.Require();
        await using var cluster = await StartAsync(Names);
        var page = await OpenBulkAsync(cluster, "balance", "Balance 6 elections");
        await Expect(page.Dialog.GetByText("3 elections would be handed over")).ToBeVisibleAsync();
        await page.Page.RouteAsync("**/balance", ResendAsync, new() { Times = 1 });

        await page.SendAsync();

        Assert.Equal("No further handover would improve the balance.", await page.Toasts.Locator("p").InnerTextAsync());
        Assert.Equal(3, cluster.Operations.Status.Elections.Count(election => election.Leader?.Member == "web2"));
        await page.Selection.Locator(".commands").ClickAsync();
        await page.ChooseCommandAsync("balance", "Balance 6 elections");
        await page.DryRunAsync("No handover would improve the balance.");
        await CheckLayoutAsync(cluster.View, "balance-resent");

        // A browser does this by itself if a reused connection closes, and the page receives only the second response.
        static async Task ResendAsync(IRoute route)
        {
            await route.FetchAsync();
            await route.ContinueAsync();
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_timeout_does_not_advise_an_idempotency_key(bool isBulk)
    {
        chromium.Require();
        var mayStop = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        string[] names = isBulk ? Names : ["mail"];
        await using var cluster = new SmallCluster(failover =>
        {
            failover.Services.AddSingleton(mayStop);
            failover.Services.PostConfigure<FailoverOptions>(options => options.OperationTimeout = TimeSpan.FromSeconds(2));
            Array.ForEach(names, name => failover.AddElection(name).AddLeaderService<SlowToStop>(name));
        });
        await cluster.StartAsync(names, "web2");
        try
        {
            var page = isBulk ? await OpenBulkAsync(cluster, "hand-over", "Hand over 6 elections") : await cluster.OpenAsync(chromium);
            if (!isBulk)
            {
                await page.OpenDialogAsync("hand-over");
            }

            await page.SubmitRejectedAsync("The outcome is unknown.", "check the audit trail before you retry.");

            var message = await (isBulk ? page.Dialog.Locator(".result").First : page.Response).InnerTextAsync();
            Assert.Contains("the outcome is unknown", message, StringComparison.Ordinal);
            Assert.DoesNotContain("key", message, StringComparison.Ordinal);
            await CheckLayoutAsync(cluster.View, isBulk ? "bulk-timeout" : "timeout");
        }
        finally
        {
            mayStop.SetResult();
        }
    }

    private static async Task<SmallCluster> StartAsync(string[] names)
    {
        var cluster = new SmallCluster(failover => Array.ForEach(names, name => failover.AddElection(name)));
        await cluster.StartAsync(names, "web2");
        return cluster;
    }

    private static async Task ExpectWarningAsync(OperatorPage page, string headline, string detail)
    {
        Assert.Equal(headline, await page.Toasts.Locator("strong").InnerTextAsync());
        await Expect(page.Toasts.Locator(".toast.bad p")).ToHaveTextAsync(detail);
    }

    private static async Task CheckLayoutAsync(WatchedPage view, string name)
    {
        await view.ShowOnAsync(960, 800, ColorScheme.Light);
        await view.ScreenshotAsync($"{name}-960", fullPage: false);
        await view.CheckOnPhoneAsync(name);
        view.AssertNoFault();
    }

    private async Task<OperatorPage> OpenBulkAsync(SmallCluster cluster, string verb, string title)
    {
        var page = await cluster.OpenAsync(chromium);
        await page.Selection.Locator(".commands").ClickAsync();
        await page.ChooseCommandAsync(verb, title);
        await page.ReasonAsync("maintenance");
        return page;
    }

    private sealed class SlowToStop(TaskCompletionSource mayStop) : LeaderService
    {
        protected override Task ExecuteAsync(Leadership leadership, CancellationToken lost) => mayStop.Task;
    }
}
