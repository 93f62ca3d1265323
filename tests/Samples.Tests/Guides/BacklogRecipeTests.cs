using System.Collections.Concurrent;
using System.Reflection;
using Failover;
using Microsoft.Extensions.DependencyInjection;
using Samples.Tests.Docs;
using FakeElection = Failover.Testing.FakeElection;
using ImportBatch = System.Func<Failover.Leadership, System.Threading.CancellationToken, System.Threading.Tasks.Task<int>>;

namespace Samples.Tests.Guides;

/// <summary>The importer of <c>docs/guides/leader-services.md</c>, which works through a backlog in parts. Its clock is fake.</summary>
public sealed class BacklogRecipeTests
{
    private const int BatchSize = 100;

    private const string TestFeed =
        """
        sealed class TestFeed(Func<Leadership, CancellationToken, Task<int>> import) : IOrderFeed
        {
            public async Task<int> ImportNextBatchAsync(int count, Leadership leadership, CancellationToken lost) =>
                Math.Min(count, await import(leadership, lost));
        }
        """;

    private static readonly DocsPage Page = new("docs/guides/leader-services.md", edit: Complete);

    private readonly ManualTime _time = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Each_round_works_for_ten_seconds_until_the_backlog_is_empty()
    {
        var importer = Page.Load("OrderImporter");
        var backlog = 2_550;
        var feed = CreateFeed(importer, (_, _) =>
        {
            _time.Advance(TimeSpan.FromSeconds(1));
            var imported = Math.Min(backlog, BatchSize);
            backlog -= imported;
            return Task.FromResult(imported);
        });
        var leadership = new FakeElection("orders").Grant();
        var started = _time.GetTimestamp();

        foreach (var remaining in (int[])[1_550, 550, 0])
        {
            await ((ILeaderRound)Activator.CreateInstance(importer, feed, _time)!).RunAsync(leadership, Token).SoonAsync();
            Assert.Equal(remaining, backlog);
        }

        Assert.Equal(TimeSpan.FromSeconds(26), _time.GetElapsedTime(started));
    }

    [Fact]
    public async Task A_round_that_has_caught_up_returns_although_orders_keep_arriving()
    {
        var importer = Page.Load("OrderImporter");
        var calls = 0;
        var feed = CreateFeed(importer, (_, _) =>
        {
            _time.Advance(TimeSpan.FromSeconds(1));
            calls++;
            return Task.FromResult(3);
        });
        var round = (ILeaderRound)Activator.CreateInstance(importer, feed, _time)!;

        await round.RunAsync(new FakeElection("orders").Grant(), Token).SoonAsync();

        Assert.Equal(1, calls);
    }

    [Fact]
    public async Task A_tenant_is_served_although_endless_backlogs_have_taken_all_slots()
    {
        string[] large = ["large1", "large2", "large3", "large4"];
        ConcurrentDictionary<string, bool> served = [];
        var proceed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var cluster = CreateGroup(async (leadership, lost) =>
        {
            var tenant = leadership.Key!.Key;
            served[tenant] = true;
            await proceed.Task.WaitAsync(lost);
            lost.ThrowIfCancellationRequested();
            _time.Advance(TimeSpan.FromSeconds(1));
            return large.Contains(tenant) ? BatchSize : 0;
        });
        var groups = (await cluster.StartVoterAsync()).Get<IElectionGroups>();
        await groups.SetAsync("tenant", large, Token);
        await Eventually.TrueAsync(() => served.Count == large.Length);
        await (await groups.JoinAsync("tenant", "small", Token)).WaitForLeadershipAsync(Token).SoonAsync();
        Assert.False(served.ContainsKey("small"));

        proceed.SetResult();

        await Eventually.TrueAsync(() => served.ContainsKey("small"));
        Assert.Empty(cluster.Errors);
    }

    [Fact]
    public async Task A_call_that_hangs_is_cancelled_by_its_own_timeout()
    {
        var calls = Page.Load("Calls");
        var feed = CreateFeed(calls, async (_, cancellationToken) =>
        {
            await Task.Delay(Timeout.InfiniteTimeSpan, _time, cancellationToken);
            return 0;
        });
        var import = calls.GetMethod("ImportWithTimeoutAsync", BindingFlags.Static | BindingFlags.NonPublic)!;

        var call = (Task)import.Invoke(null, [feed, BatchSize, new FakeElection("orders").Grant(), CancellationToken.None])!;

        await Assert.ThrowsAnyAsync<OperationCanceledException>(call.SoonAsync);
    }

    /// <summary>Adds a feed, and puts the method with the timeout into a class. Its timer is real, so the timeout is shortened.</summary>
    private static string Complete(string code)
    {
        if (code.Contains("ImportWithTimeoutAsync(", StringComparison.Ordinal))
        {
            return $"static class Calls {{ {code.Replace("FromSeconds(10)", "FromMilliseconds(10)", StringComparison.Ordinal)} }}";
        }

        return code.Contains("interface IOrderFeed", StringComparison.Ordinal) ? code + TestFeed : code;
    }

    private static object CreateFeed(Type example, ImportBatch import) =>
        Activator.CreateInstance(example.Module.GetType("TestFeed")!, import)!;

    private RecipeCluster CreateGroup(ImportBatch import)
    {
        var recipe = Page.LoadApplication("AddElectionGroup");
        var feed = recipe.Method.Module.GetType("IOrderFeed")!;
        return new RecipeCluster(
            recipe, services => services.AddSingleton<TimeProvider>(_time).AddSingleton(feed, CreateFeed(feed, import)));
    }
}
