using System.Collections.Concurrent;
using Failover;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Samples.Tests.Docs;

namespace Samples.Tests.Guides;

/// <summary>The manual's shorter examples with a progress timeout. Each works for longer than a timeout of 10 s, and then stalls.</summary>
public sealed class ProgressRecipeTests
{
    private const int MissedDeadline = 1215;

    // In term 1, the first connection has only keep-alives, the second has a price, and all further ones are closed at once.
    private const string TestPrices =
        """
        sealed class TestPrices(Leadership current, System.Collections.Concurrent.ConcurrentQueue<string> events) : IPrices
        {
            public async IAsyncEnumerable<string> SubscribeAsync(CancellationToken lost)
            {
                await Task.Delay(current.Term == 1 ? 0 : Timeout.Infinite, lost);
                events.Enqueue("connected");
                var messages = events.Count switch { 1 => Enumerable.Repeat("keep-alive", 15), 2 => ["42"], _ => [] };
                foreach (var message in messages)
                {
                    await Task.Delay(1000, lost);
                    yield return message;
                }
            }

            public async Task SaveAsync(string message, Leadership leadership, CancellationToken lost) => events.Enqueue(message);
        }
        """;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [LongFact]
    public async Task The_work_of_the_tutorial_moves_when_its_file_makes_it_hang()
    {
        using var folder = new TempDirectory();
        var page = new DocsPage("docs/getting-started.md", edit: code => code
            .Replace("await app.RunAsync();", "", StringComparison.Ordinal)
            .Replace("$\"hang-", $"$@\"{folder.PathOf("hang-")}", StringComparison.Ordinal));
        await using var cluster = new RecipeCluster(ExistingApplication.With(page.LoadApplication("AddLeaderLoop<Dispatcher>")));
        await cluster.StartAsync();
        await AssertTermOutlastsTimeoutAsync(cluster);

        await File.WriteAllTextAsync(folder.PathOf("hang-1"), "hang", Token);

        await AssertWorkMovesAsync(cluster);
    }

    [LongFact]
    public async Task A_hosted_service_that_injects_the_leadership_moves_when_it_hangs()
    {
        var hang = new TaskCompletionSource();
        await using var cluster = new RecipeCluster(ExistingApplication.With(builder =>
        {
            builder.Services.AddSingleton(hang);
            builder.Services.AddFailover(builder.Configuration.GetSection("Failover"))
                .AddElection("indexing", election => election.ProgressTimeout = TimeSpan.FromSeconds(10))
                .AddLeaderHostedService<Indexer>("indexing");
            return builder.Build();
        }));
        await cluster.StartAsync();
        await AssertTermOutlastsTimeoutAsync(cluster);

        hang.SetResult();

        await AssertWorkMovesAsync(cluster);
    }

    [LongFact]
    public async Task A_subscriber_keeps_its_term_through_a_quiet_stream_and_a_disconnect_but_not_through_a_lasting_outage()
    {
        ConcurrentQueue<string> events = [];
        var recipe = new DocsPage("docs/guides/leader-services.md", edit: code => code + TestPrices).LoadApplication("<PriceSubscriber>");
        var example = recipe.Method.Module;
        await using var cluster = new RecipeCluster(ExistingApplication.With(recipe), services => services
            .AddSingleton(events)
            .AddScoped(example.GetType("IPrices")!, example.GetType("TestPrices")!)
            .PostConfigure<FailoverOptions>(options => ShortenTimeout(options.Elections["prices"])));
        await cluster.StartAsync();

        await AssertWorkMovesAsync(cluster);

        Assert.Equal(["connected", "connected", "42", "connected"], events.Take(4));
    }

    private static void ShortenTimeout(ElectionOptions election)
    {
        Assert.NotNull(election.ProgressTimeout);
        election.ProgressTimeout = TimeSpan.FromSeconds(10);
    }

    private static async Task AssertTermOutlastsTimeoutAsync(RecipeCluster cluster)
    {
        await Task.Delay(TimeSpan.FromSeconds(12), TimeProvider.System, Token);
        Assert.Equal(1, cluster.Leader.Election.Leadership?.Term);
    }

    private static async Task AssertWorkMovesAsync(RecipeCluster cluster)
    {
        var next = await cluster.Standby.Election.WaitForLeadershipAsync(Token).SoonAsync();
        await cluster.Leader.Log.WaitForAsync(MissedDeadline);
        Assert.Equal(2, next.Term);
        Assert.True(cluster.Leader.GetElection(ExistingApplication.Election).IsLeader);
    }

    /// <summary>Reports progress as the guide to hosted services describes, until <paramref name="hang"/> completes.</summary>
    private sealed class Indexer(TaskCompletionSource hang, Leadership leadership) : BackgroundService
    {
        protected override async Task ExecuteAsync(CancellationToken stoppingToken)
        {
            while (!hang.Task.IsCompleted)
            {
                leadership.ReportProgress();
                await Task.Delay(TimeSpan.FromSeconds(1), TimeProvider.System, stoppingToken);
            }

            await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, stoppingToken);
        }
    }
}
