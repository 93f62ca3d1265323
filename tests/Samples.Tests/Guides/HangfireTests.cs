using System.Collections.Concurrent;
using Failover;
using Hangfire;
using Hangfire.InMemory;
using Hangfire.Logging;
using Hangfire.PostgreSql;
using Hangfire.PostgreSql.Factories;
using Hangfire.Server;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Samples.Tests.Docs;

namespace Samples.Tests.Guides;

/// <summary>The recipe for Hangfire in <c>docs/guides/hosted-services.md</c>. Hangfire's configuration is process-wide.</summary>
[Collection<RunsAlone>]
public sealed class HangfireTests : IDisposable
{
    private static readonly Func<WebApplicationBuilder, WebApplication> Recipe =
        new DocsPage("docs/guides/hosted-services.md").LoadApplication(nameof(BackgroundJobServerHostedService));

    [Fact]
    public async Task Only_the_leader_runs_a_server_also_when_it_leads_again()
    {
        using var storage = new InMemoryStorage();
        ConcurrentQueue<string> done = [];
        List<string> servers = [];
        await using var cluster = new RecipeCluster(
            Recipe, services => services.AddSingleton(done).AddHangfire(hangfire => hangfire.UseStorage(storage)));

        await cluster.RunTermsAsync(async (leader, standby, term) =>
        {
            standby.Get<IBackgroundJobClient>().Enqueue<Job>(job => job.Run("done"));
            await Eventually.TrueAsync(() => done.Count == term, () => $"{leader.Name} did not run the job");

            servers.Add(Assert.Single(storage.GetMonitoringApi().Servers()).Name);
        });

        Assert.Distinct(servers);
    }

    [Fact]
    public async Task A_server_on_every_member_fails_the_startup()
    {
        using var storage = new InMemoryStorage();
        await using var cluster = new RecipeCluster(
            Recipe, services => services.AddHangfire(hangfire => hangfire.UseStorage(storage)).AddHangfireServer());

        var error = await Assert.ThrowsAsync<FailoverException>(cluster.StartVoterAsync);

        Assert.Contains(nameof(BackgroundJobServerHostedService), error.Message, StringComparison.Ordinal);
    }

    [LongFact]
    public async Task A_handover_waits_for_a_job_that_outlasts_the_default_timeout()
    {
        await using var database = await PostgresDatabase.CreateAsync();
        await using var scenario = CreateScenario(database);

        // This timeout cannot be shortened, because the test must fail if the recipe leaves it at its default.
        await scenario.RunHandOversAsync(new BackgroundJobServerOptions().ShutdownTimeout + TimeSpan.FromSeconds(2));
    }

    [LongFact]
    public async Task Jobs_complete_in_every_term_after_a_lease_expired_during_one()
    {
        await using var database = await PostgresDatabase.CreateAsync();
        await using var scenario = CreateScenario(database);

        await scenario.RunExpiryAsync(isCancellable: false);
    }

    [LongFact]
    public async Task The_job_of_a_crashed_server_is_retried_after_the_invisibility_timeout()
    {
        var options = new PostgreSqlStorageOptions();
        Assert.Equal(TimeSpan.FromMinutes(30), options.InvisibilityTimeout);
        await using var database = await PostgresDatabase.CreateAsync();
        var storage = OpenStorage(database, options);
        var client = new BackgroundJobClient(storage);

        // A crash leaves a job that was fetched, but neither completed nor returned.
        client.Enqueue<LongJob>(job => job.RunAsync(1, null!));
        using var connection = storage.GetConnection();
        using var abandoned = connection.FetchNextJob(["default"], TestContext.Current.CancellationToken);
        client.Enqueue<LongJob>(job => job.RunAsync(2, null!));
        using var work = new WorkLog();
        await using var cluster = new RecipeCluster(
            Recipe, services => services.AddSingleton(work).AddHangfire(hangfire => hangfire.UseStorage(storage)));
        await cluster.StartVoterAsync();
        await work.WaitForCompletionAsync(2);
        Assert.Equal(0, work.CountStarts(1));

        options.InvisibilityTimeout = TimeSpan.FromSeconds(2);

        await work.WaitForCompletionAsync(1);
    }

    // Hangfire would keep logging to the disposed host.
    public void Dispose() => LogProvider.SetCurrentLogProvider(null);

    private static PostgreSqlStorage OpenStorage(PostgresDatabase database, PostgreSqlStorageOptions options)
    {
        options.QueuePollInterval = TimeSpan.FromMilliseconds(500);
        return new PostgreSqlStorage(new NpgsqlConnectionFactory(database.ConnectionString, options), options);
    }

    private static QueueScenario CreateScenario(PostgresDatabase database)
    {
        var storage = OpenStorage(database, new PostgreSqlStorageOptions());
        return new QueueScenario(
            Recipe,
            services => services.AddHangfire(hangfire => hangfire.UseStorage(storage)),
            (leader, item) => Task.FromResult(leader.Get<IBackgroundJobClient>().Enqueue<LongJob>(job => job.RunAsync(item, null!))));
    }

    /// <summary>Takes no token, so it cannot be cancelled. Hangfire supplies the context.</summary>
    public sealed class LongJob(WorkLog work)
    {
        public Task RunAsync(int item, PerformContext context) => work.ProcessAsync(item, context.ServerId, CancellationToken.None);
    }

    public sealed class Job(ConcurrentQueue<string> done)
    {
        public void Run(string result) => done.Enqueue(result);
    }
}
