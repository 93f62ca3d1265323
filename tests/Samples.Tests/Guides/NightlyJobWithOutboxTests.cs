using System.Data.Common;
using System.Text.RegularExpressions;
using Failover;
using Failover.Fencing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;
using Npgsql;
using Samples.Tests.Docs;

namespace Samples.Tests.Guides;

/// <summary>The job of <c>docs/guides/scheduled-jobs.md</c> on PostgreSQL, in an application that also relays a fenced outbox.</summary>
public sealed partial class NightlyJobWithOutboxTests
{
    private const string Tables =
        $"""
        {PostgresDatabase.CreateFence};
        CREATE TABLE night_run (job VARCHAR(100) NOT NULL, night VARCHAR(10) NOT NULL, PRIMARY KEY (job, night));
        CREATE TABLE orders (id INTEGER PRIMARY KEY);
        CREATE TABLE report (night VARCHAR(10) NOT NULL, orders INTEGER NOT NULL);
        CREATE TABLE outbox (is_sent BOOLEAN NOT NULL);
        """;

    private const string CountReports = "SELECT COUNT(*) FROM report";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [LongFact]
    public async Task A_long_job_commits_in_every_term_while_the_outbox_is_relayed()
    {
        await using var database = await PostgresDatabase.CreateAsync();
        await database.ExecuteAsync(Tables);
        await using var cluster = CreateCluster(database);

        await using (await BlockJobAsync(database))
        {
            await cluster.StartAsync();
            await RelayDuringJobAsync(database, cluster);
        }

        await database.WaitForNumberAsync(1, CountReports);
        for (var term = 2; term <= 3; term++)
        {
            await using (await BlockJobAsync(database))
            {
                cluster.Standby.Get<FakeTimeProvider>().SetUtcNow(cluster.Leader.Get<FakeTimeProvider>().GetUtcNow().AddDays(1));
                await cluster.HandOverAsync();
                await RelayDuringJobAsync(database, cluster);
            }

            await database.WaitForNumberAsync(term, CountReports);
            Assert.Equal(term, cluster.Leader.Election.Leadership?.Term);
        }

        Assert.Equal(3, await database.ReadNumberAsync("SELECT COUNT(DISTINCT night) FROM report"));
    }

    [LongFact]
    public async Task A_job_that_a_handover_and_an_expired_lease_interrupt_commits_once()
    {
        await using var database = await PostgresDatabase.CreateAsync();
        await database.ExecuteAsync(Tables);
        await using var cluster = CreateCluster(database);

        await using (await BlockJobAsync(database))
        {
            await cluster.StartAsync();
            await RelayDuringJobAsync(database, cluster);
            await cluster.HandOverAsync();
            await RelayDuringJobAsync(database, cluster);
            await cluster.ExpireLeaseAsync();
            await cluster.WaitForSuccessorAsync();
            await RelayDuringJobAsync(database, cluster);
        }

        await database.WaitForNumberAsync(3, $"SELECT COALESCE(MAX(term), 0) FROM fence WHERE election = '{cluster.Leader.Election.Name}'");
        Assert.Equal(1, await database.ReadNumberAsync(CountReports));
    }

    private static RecipeCluster CreateCluster(PostgresDatabase database)
    {
        // A reader takes the relay's election from the other guide, so the two examples must not share a name.
        var otherGuide = File.ReadAllText(Path.Combine(Repository.Root, "docs/guides/hosted-services.md"));
        var election = HostedServiceElection().Match(otherGuide).Groups[1].Value;
        var recipe = new DocsPage("docs/guides/scheduled-jobs.md").LoadApplication("AddLeaderService<DailyReport>");
        return new RecipeCluster(builder =>
        {
            builder.Services.AddSingleton(_ => NpgsqlDataSource.Create($"{database.ConnectionString};Command Timeout=10"));
            builder.Services.AddFailover(_ => { }).AddElection(election).AddLeaderService<OutboxRelay>(election);

            // This runs after the recipe, and replaces its database and clock.
            var clock = new FakeTimeProvider(new DateTimeOffset(2026, 12, 1, 4, 0, 0, TimeSpan.Zero));
            builder.Host.ConfigureContainer<IServiceCollection>((_, services) =>
                services.AddSingleton<DbDataSource>(database.Source).AddSingleton(clock).AddSingleton<TimeProvider>(clock));
            return recipe(builder);
        });
    }

    /// <summary>Keeps the job inside its fenced transaction until the result is disposed.</summary>
    private static async Task<NpgsqlConnection> BlockJobAsync(PostgresDatabase database)
    {
        var connection = new NpgsqlConnection($"{database.ConnectionString};Pooling=False");
        await connection.OpenAsync(Token);
        await using var command = new NpgsqlCommand("BEGIN; LOCK TABLE orders", connection);
        await command.ExecuteNonQueryAsync(Token);
        return connection;
    }

    private static async Task RelayDuringJobAsync(PostgresDatabase database, RecipeCluster cluster)
    {
        await database.WaitForNumberAsync(1, "SELECT COUNT(*) FROM pg_locks WHERE relation = 'orders'::regclass AND NOT granted");
        await database.ExecuteAsync("INSERT INTO outbox VALUES (FALSE), (FALSE), (FALSE)");
        await Eventually.TrueAsync("the outbox was not relayed", async () =>
            cluster.Errors.Any() || await database.ReadNumberAsync("SELECT COUNT(*) FROM outbox WHERE NOT is_sent") == 0);
        Assert.Empty(cluster.Errors);
    }

    [GeneratedRegex("""AddLeaderHostedService<\w+>\("([^"]+)"\)""")]
    private static partial Regex HostedServiceElection();

    private sealed class OutboxRelay(NpgsqlDataSource database) : LeaderService
    {
        protected override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
        {
            while (true)
            {
                await Task.Delay(TimeSpan.FromMilliseconds(100), TimeProvider.System, lost);
                await using var connection = await database.OpenConnectionAsync(lost);
                await using var transaction = await connection.BeginTransactionAsync(lost);
                await SqlFence.EnterAsync(transaction, leadership, lost);
                await using var command = new NpgsqlCommand("UPDATE outbox SET is_sent = TRUE WHERE NOT is_sent", connection, transaction);
                await command.ExecuteNonQueryAsync(lost);
                await transaction.CommitAsync(CancellationToken.None);
            }
        }
    }
}
