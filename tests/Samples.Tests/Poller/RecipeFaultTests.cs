using Failover.Testing;
using Npgsql;
using Samples.Tests.Guides;

namespace Samples.Tests.Poller;

/// <summary>
/// Injects faults into the guides' recipes while an item arrives every second. The scenarios wait for the printed intervals and the default
/// retry period, so they run concurrently. Only the lease is longer than its default, so that a busy machine ends no term.
/// </summary>
[Collection<RunsAlone>]
public sealed class RecipeFaultTests : IDisposable
{
    /// <summary>Starting all processes at once could expire the leases of the first ones.</summary>
    private readonly SemaphoreSlim _starting = new(1);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private static ITestOutputHelper Output => TestContext.Current.TestOutputHelper!;

    public void Dispose() => _starting.Dispose();

    [LongFact]
    public async Task Each_recipe_completes_its_work_through_faults_and_notifies_about_lasting_ones()
    {
        await using var server = new RabbitMqServer();
        await using var broker = await server.ConnectAsync();

        // The tenant worker has the longest interval, so it starts first.
        await Task.WhenAll(
            RunAsync(new TenantWorkload(), BriefOutageKeepsTheTermsAsync, LastingOutageNotifiesAsync),
            RunAsync(new TenantWorkload(), BadItemNotifiesAsync, WorkSurvivesAKilledLeaderAsync),
            RunAsync(new PriceWorkload(broker, "outages"), BriefOutageKeepsTheTermsAsync, LastingOutageNotifiesAsync),
            RunAsync(new PriceWorkload(broker, "bad-item"), BadItemNotifiesAsync, WorkSurvivesAKilledLeaderAsync),
            RunAsync(new InvoiceWorkload(), BriefOutageKeepsTheTermsAsync, LastingOutageNotifiesAsync),
            RunAsync(new InvoiceWorkload(), BadItemNotifiesAsync, WorkSurvivesAKilledLeaderAsync),
            RunAsync(new AssignerWorkload(), BriefOutageKeepsTheTermsAsync, LastingOutageNotifiesAsync),
            RunAsync(new AssignerWorkload(), BadItemNotifiesAsync, WorkSurvivesAKilledLeaderAsync));
    }

    private static async Task BriefOutageKeepsTheTermsAsync(PollerDeployment shop)
    {
        // Balancing the tenants would also start terms.
        await PollerDeployment.WaitAsync("the elections are not balanced", async () =>
        {
            var leaders = (await shop.ReadElectionsAsync()).Select(election => (string?)election["leader"]?["member"]);
            return leaders.OfType<string>().Distinct().Count() == shop.Work.Elections.Count;
        });
        await PollerDeployment.WaitAsync(
            "no item is done", async () => await shop.Database.ReadNumberAsync("SELECT count(done_by) FROM item") > 0);
        var terms = await ReadTermsAsync(shop);
        var warnings = shop.CountLines(shop.Work.RetryWarning);

        // The 10 s count from the first failure, because they could otherwise fall between two rounds.
        await shop.Work.BeginOutageAsync();
        await PollerDeployment.WaitAsync("nothing fails", () => Task.FromResult(shop.CountLines(shop.Work.RetryWarning) > warnings));
        await Task.Delay(TimeSpan.FromSeconds(10), TimeProvider.System, Token);
        await shop.Work.EndOutageAsync();

        await WaitForOldAndNewItemsAsync(shop);
        Assert.Equal(terms, await ReadTermsAsync(shop));
        shop.AssertNoNewAlert();
    }

    private static async Task LastingOutageNotifiesAsync(PollerDeployment shop)
    {
        await shop.Work.BeginOutageAsync();

        await ExpectFailureAsync(shop, shop.Work.OutageCause);

        await shop.Work.EndOutageAsync();
        await WaitForOldAndNewItemsAsync(shop);
    }

    private static async Task BadItemNotifiesAsync(PollerDeployment shop)
    {
        // The lock keeps the item from being inserted and completed before its constraint exists.
        await shop.Database.QueryAsync(
            """
            DO $$ BEGIN
                LOCK item;
                EXECUTE format(
                    'ALTER TABLE item ADD CONSTRAINT bad_item CHECK (id <> %s OR (worker IS NULL AND done_by IS NULL))',
                    (SELECT coalesce(max(id), 0) + 5 FROM item));
            END $$
            """);

        await ExpectFailureAsync(shop, shop.Work.BadItemCause);

        await shop.Database.QueryAsync("ALTER TABLE item DROP CONSTRAINT bad_item");
        await WaitForOldAndNewItemsAsync(shop);
    }

    private static async Task WorkSurvivesAKilledLeaderAsync(PollerDeployment shop)
    {
        var leader = await shop.ReadLeaderAsync();

        leader.Process.Send(ProcessSignal.Kill);
        await leader.Process.Exited.SoonAsync();

        await WaitForOldAndNewItemsAsync(shop);
    }

    private static async Task ExpectFailureAsync(PollerDeployment shop, string cause)
    {
        var started = TimeProvider.System.GetTimestamp();
        var failing = await shop.ExpectAlertAsync("service-failing");

        Output.WriteLine($"After {TimeProvider.System.GetElapsedTime(started).TotalSeconds:F0} s: {failing.Text}");
        Assert.Contains($"{shop.Work.Service} failed", failing.Text, StringComparison.Ordinal);
        Assert.Contains(cause, failing.Text, StringComparison.Ordinal);
    }

    /// <summary>Waits until all existing items and the next three, which cover every tenant and every worker, are done.</summary>
    private static async Task WaitForOldAndNewItemsAsync(PollerDeployment shop)
    {
        var count = await shop.Database.ReadNumberAsync("SELECT count(*) + 3 FROM item");
        var done = $"SELECT count(done_by) FROM (SELECT done_by FROM item ORDER BY id LIMIT {count}) AS oldest";
        await PollerDeployment.WaitAsync("an item is not done", async () => await shop.Database.ReadNumberAsync(done) == count);
        Output.WriteLine($"{shop.Work.Service} has completed the first {count} items.");
    }

    private static async Task<long[]> ReadTermsAsync(PollerDeployment shop) =>
        [.. (await shop.ReadElectionsAsync()).Select(election => (long)election["term"]!)];

    private static async Task ProduceAsync(Workload work, PeriodicTimer timer)
    {
        while (await timer.WaitForNextTickAsync(Token))
        {
            try
            {
                await work.AddItemAsync();
            }
            catch (NpgsqlException)
            {
                // The scenario has stopped the database.
            }
        }
    }

    private async Task RunAsync(Workload work, params Func<PollerDeployment, Task>[] scenarios)
    {
        await using var shop = new PollerDeployment(work, "--Failover:LeaseDuration=00:00:10");
        await StartAsync(shop);
        var timer = new PeriodicTimer(TimeSpan.FromSeconds(1));
        var producing = ProduceAsync(work, timer);
        try
        {
            foreach (var scenario in scenarios)
            {
                await scenario(shop);
            }

            Assert.Equal(0, shop.CountLines("Two rounds overlap"));
        }
        catch (Exception error)
        {
            // The test's result shows only the first failure.
            Output.WriteLine($"The scenario of {work.Service} failed: {error}\n{shop.Output}");
            throw;
        }
        finally
        {
            timer.Dispose();
            await producing;
        }
    }

    private async Task StartAsync(PollerDeployment shop)
    {
        await _starting.WaitAsync(Token);
        try
        {
            await shop.StartAsync();
        }
        finally
        {
            _starting.Release();
        }
    }
}
