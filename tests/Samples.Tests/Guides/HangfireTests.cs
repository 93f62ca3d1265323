using System.Collections.Concurrent;
using Failover;
using Hangfire;
using Hangfire.InMemory;
using Hangfire.Logging;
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

    // Hangfire would keep logging to the disposed host.
    public void Dispose() => LogProvider.SetCurrentLogProvider(null);

    public sealed class Job(ConcurrentQueue<string> done)
    {
        public void Run(string result) => done.Enqueue(result);
    }
}
