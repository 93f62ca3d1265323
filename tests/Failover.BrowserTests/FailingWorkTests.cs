using Failover.BrowserTests.Support;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

public sealed class FailingWorkTests(Chromium chromium)
{
    [Fact]
    public async Task Work_that_keeps_failing_is_shown_with_its_error_although_it_has_a_leader()
    {
        chromium.Require();
        await using var view = await chromium.OpenAsync();
        await using var members = new TestCluster(
            1,
            failover => failover.AddElection("outbox").AddLeaderService<Relay>("outbox"),
            options =>
            {
                TolerantTimings.Apply(options);
                options.Quarantine.AfterServiceFailure = TimeSpan.Zero;
            });
        await members.StartAsync();
        await using var app = Fleet.Serve(members["n1"]);
        await app.StartAsync(TestContext.Current.CancellationToken);

        await view.GoAsync(app.Urls.Single());

        await Expect(view.Page.Locator("tbody.election .state-badge")).ToHaveTextAsync("Keeps failing");
        await Expect(view.Page.GetByText("The work of outbox keeps failing")).ToContainTextAsync("TimeoutException: no <b>database</b>");
        await Expect(view.Page.Locator("#total-elections")).ToContainTextAsync("1 failing");
        Assert.StartsWith("1 election failing", await view.Page.TitleAsync(), StringComparison.Ordinal);
        await Expect(view.Page.GetByText("Last failure:")).ToContainTextAsync("n1 in term 32, at ");
    }

    [Fact]
    public async Task An_open_page_shows_a_stuck_service_until_it_ends()
    {
        chromium.Require();
        await using var view = await chromium.OpenAsync();
        var batch = new Batch();
        await using var members = new TestCluster(
            1,
            failover => failover.AddElection("export", election => election.StopTimeout = TimeSpan.Zero)
                .AddLeaderService<Export>("export").Services.AddSingleton(batch),
            TolerantTimings.Apply);
        await members.StartAsync();
        await using var app = Fleet.Serve(members["n1"]);
        await app.StartAsync(TestContext.Current.CancellationToken);
        await batch.Began.Task.SoonAsync();
        await view.GoAsync(app.Urls.Single());
        await Expect(view.Page.Locator("tbody.election")).ToContainTextAsync("export");

        var resignation = members["n1"].Election("export").ResignAsync(null, TestContext.Current.CancellationToken);

        await Expect(view.Page.Locator("#notice")).ToContainTextAsync("A leader service is stuck on n1: Export of export in term 1.");
        batch.Ended.SetResult();
        await resignation.SoonAsync();
        await Expect(view.Page.Locator("#notice")).ToBeHiddenAsync();
    }

    private sealed class Batch
    {
        public TaskCompletionSource Began { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource Ended { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }

    private sealed class Export(Batch batch) : LeaderService
    {
        protected override Task ExecuteAsync(Leadership leadership, CancellationToken lost)
        {
            batch.Began.TrySetResult();
            return batch.Ended.Task;
        }
    }

    /// <summary>Its failures fill the history, so they need not continue for 20 s.</summary>
    private sealed class Relay : LeaderService
    {
        protected override Task ExecuteAsync(Leadership leadership, CancellationToken lost) => leadership.Term <= 32
            ? throw new TimeoutException("no <b>database</b>")
            : Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost);
    }
}
