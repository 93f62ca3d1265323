using System.Collections.Concurrent;
using Failover;
using Failover.Operations;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Samples.Tests.Docs;

namespace Samples.Tests.Guides;

/// <summary>The examples of <c>docs/guides/leadership-events.md</c>, in an existing application.</summary>
public sealed class EventRecipeTests
{
    /// <summary>The part of the assigner's example that the reader supplies.</summary>
    private const string Assignments =
        """
        builder.Services.AddSingleton<IAssignments, LoggedAssignments>();

        sealed class LoggedAssignments(IDictionary<int, string> tasks, ILogger<LoggedAssignments> logger) : IAssignments
        {
            public Task DistributeAsync(string[] workers, Leadership leadership, CancellationToken cancellationToken)
            {
                foreach (var task in tasks.Where(task => !workers.Contains(task.Value)))
                {
                    tasks[task.Key] = workers[task.Key % workers.Length];
                }

                logger.LogInformation("Workers: {Workers}", string.Join(", ", workers));
                return Task.CompletedTask;
            }
        }
        """;

    private static readonly DocsPage Page = new(
        "docs/guides/leadership-events.md",
        edit: code => code.Replace("sealed class Assigner", $"{Assignments}\nsealed class Assigner", StringComparison.Ordinal));

    [Fact]
    public async Task The_handler_logs_all_three_events()
    {
        await using var cluster = new RecipeCluster(ExistingApplication.With(Page.LoadApplication("AddLeadershipHandler")));
        await cluster.StartAsync();

        await cluster.HandOverAsync();

        await Eventually.TrueAsync(() => cluster.Leader.Logged("Term 2 began").Length == 1);
        await Eventually.TrueAsync(() => cluster.Standby.Logged("Term 1 ended").Length == 1);
        await Eventually.TrueAsync(() => cluster.Standby.Logged("Leader: b").Length == 1);
        await ExistingApplication.AssertUnchangedAsync(cluster.Leader, cluster.Standby);
    }

    [Fact]
    public async Task The_watcher_follows_its_election_without_leading_it()
    {
        await using var cluster = new RecipeCluster(ExistingApplication.With(Page.LoadApplication("AddHostedService<LeaderWatcher>")));
        var member = await cluster.StartVoterAsync();

        await member.GetElection(ExistingApplication.Election).WaitForLeadershipAsync(TestContext.Current.CancellationToken).SoonAsync();

        await Eventually.TrueAsync(() => member.Logged("Leader: none").Length > 0);
        await ExistingApplication.AssertUnchangedAsync(member);
        Assert.Empty(member.Logged("Leader: a"));
    }

    [Fact]
    public async Task The_assigner_gives_new_and_orphaned_tasks_to_available_workers_but_not_to_a_dedicated_voter()
    {
        ConcurrentDictionary<int, string> tasks = [];
        var buildWorker = Page.LoadApplication("AddLeaderLoop<Assigner>");
        await using var cluster = new RecipeCluster(
            builder => builder.Configuration["Failover:Member"] == "a" ? BuildDedicatedVoter(builder) : buildWorker(builder),
            services => services.AddSingleton<IDictionary<int, string>>(tasks));
        await cluster.StartVoterAsync();
        var leader = await cluster.JoinAsync("b");
        await WaitForWorkersAsync(leader, "b");
        Assert.Contains(leader.Get<IFailoverCluster>().Members, member => member is { Name: "a", IsAvailable: true });

        var successor = await cluster.JoinAsync("c");
        await cluster.JoinAsync("d");
        await WaitForWorkersAsync(leader, "b, c, d");

        // The members no longer change, so only the interval can start the round that finds these tasks.
        tasks[0] = tasks[1] = tasks[2] = "";
        await Eventually.TrueAsync(() => (tasks[0], tasks[1], tasks[2]) == ("b", "c", "d"));

        var drain = new OperatorCommand.DrainMember("d", new OperatorNote("ann", "maintenance", "drain-d"));
        await leader.Get<IFailoverOperations>().ExecuteAsync(drain, TestContext.Current.CancellationToken);
        await WaitForWorkersAsync(leader, "b, c");
        Assert.Equal("b", tasks[2]);

        await leader.Application.StopAsync(TestContext.Current.CancellationToken);
        await WaitForWorkersAsync(successor, "c");
        Assert.Equal(["c", "c", "c"], tasks.Values);
    }

    private static WebApplication BuildDedicatedVoter(WebApplicationBuilder builder)
    {
        builder.Services.AddFailover(builder.Configuration.GetSection("Failover"));
        return builder.Build();
    }

    private static Task WaitForWorkersAsync(RecipeMember leader, string workers) => Eventually.TrueAsync(
        () => leader.Logged("Workers: ").LastOrDefault() == $"Workers: {workers}", () => string.Join("; ", leader.Logged("Workers: ")));
}
