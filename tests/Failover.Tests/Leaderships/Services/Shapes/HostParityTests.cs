using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Failover.Tests.Leaderships.Services.Shapes;

/// <summary>
/// In each term, every shape of hosted service gets the same calls and does the same work as in a Generic Host. Each instance completes
/// one item, and is stopped in the middle of another. The shapes share an election, so that the test waits for each lease only once.
/// </summary>
public sealed class HostParityTests : IAsyncDisposable
{
    private const string Election = "orders";
    private const string Voter = "n1";

    private readonly Workload[] _shapes = ServiceShapes.Create();
    private readonly TaskCompletionSource[] _longItems = [NewItem(), NewItem(), NewItem()];
    private readonly LogRecorder _logs = new();
    private readonly TestCluster _cluster;

    public HostParityTests() => _cluster = new TestCluster(
        1,
        failover =>
        {
            failover.AddElection(Election).Services.AddSingleton<ILoggerProvider>(_logs);
            Array.ForEach(_shapes, shape => shape.AddToElection(failover, Election));
        },
        options =>
        {
            TolerantTimings.Apply(options);
            options.Candidate = options.Member != Voter;
        });

    private delegate Task Move(int instance, string from, string to);

    private static CancellationToken Cancelled => TestContext.Current.CancellationToken;

    [Fact]
    public Task Every_shape_works_as_in_a_host_across_handovers() => CompareWithHostAsync(HandOverAsync, HandOverAsync);

    [Fact]
    public Task Every_shape_works_again_on_a_member_whose_lease_expired() => CompareWithHostAsync(ExpireAsync, HandOverAsync);

    [LongFact]
    public Task Every_shape_works_as_in_a_host_across_expired_leases() => CompareWithHostAsync(ExpireAsync, ExpireAsync);

    public async ValueTask DisposeAsync()
    {
        Array.ForEach(_longItems, item => item.TrySetResult());
        await _cluster.DisposeAsync();
        _logs.Dispose();
    }

    private static TaskCompletionSource NewItem() => new(TaskCreationOptions.RunContinuationsAsynchronously);

    private static async Task<ServiceProbe> RunInHostAsync(Workload shape)
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        shape.AddToHost(builder.Services);
        using var stop = new CancellationTokenSource();
        var running = builder.Build().RunAsync(stop.Token);
        var longItem = NewItem();
        await shape.CompleteItemAsync(0);
        await shape.BeginItemAsync(0, longItem.Task);

        await stop.CancelAsync();
        await shape.WaitForStopAsync(0);
        longItem.SetResult();
        await running.SoonAsync();
        return Assert.Single(shape.Instances);
    }

    private async Task CompareWithHostAsync(Move toB, Move backToA)
    {
        var references = await Task.WhenAll(ServiceShapes.Create().Select(RunInHostAsync));
        await _cluster.StartAsync();
        await _cluster.JoinAsync("a");
        await EachAsync(shape => shape.CompleteItemAsync(0));
        await _cluster.JoinAsync("b");

        await WaitUntilEligibleAsync("b");
        await toB(0, "a", "b");
        await WaitUntilEligibleAsync("a");
        await backToA(1, "b", "a");
        await _cluster.StopAsync("b");
        await StopGracefullyAsync(2, () => _cluster.StopAsync("a"));

        foreach (var (shape, inHost) in _shapes.Zip(references))
        {
            Assert.Equal(["a", "b", "a"], shape.Instances.Select(probe => probe.Member));
            Assert.All(shape.Instances, probe => Assert.Equal($"{shape.Name} {inHost}", $"{shape.Name} {probe}"));
        }

        Assert.DoesNotContain(_logs.Entries, entry => entry.Id is 1202 or 1203 or 1209 or 1210);
    }

    private async Task HandOverAsync(int instance, string from, string to)
    {
        await StopGracefullyAsync(instance, () => _cluster[from].Election(Election).HandOverAsync(to, Cancelled));
        await EachAsync(shape => shape.CompleteItemAsync(instance + 1));
    }

    private async Task StopGracefullyAsync(int instance, Func<Task> stop)
    {
        await EachAsync(shape => shape.BeginItemAsync(instance, _longItems[instance].Task));
        var stopped = stop();
        await EachAsync(shape => shape.WaitForStopAsync(instance));
        Assert.All(_shapes, shape => Assert.Equal(instance + 1, shape.Instances.Count));

        _longItems[instance].SetResult();
        await stopped.SoonAsync();
        Assert.All(_shapes, shape => Assert.Contains("Dispose", shape.Instances[instance].Calls));
        Assert.Empty(FindDisposedWhileBusy(instance));
    }

    /// <summary>The long item outlasts the lease, the forced stop and the successor's first item.</summary>
    private async Task ExpireAsync(int instance, string from, string to)
    {
        await EachAsync(shape => shape.BeginItemAsync(instance, _longItems[instance].Task));
        _cluster.Network.Partition(from, Voter);
        await EachAsync(shape => shape.WaitAsync(instance + 1, probe => probe.Member == to));
        await EachAsync(shape => shape.CompleteItemAsync(instance + 1));
        foreach (var shape in _shapes.Where(shape => ServiceShapes.GivingUp.Contains(shape.Name)))
        {
            await shape.WaitAsync(instance, probe => probe.WasDisposedWhileBusy);
            await _logs.WaitForAsync(1212, $"{shape.Name} was still stopping after term {instance + 1}");
        }

        _longItems[instance].SetResult();
        await EachAsync(shape => shape.WaitForEndAsync(instance));
        Assert.Equal(ServiceShapes.GivingUp, FindDisposedWhileBusy(instance));
        _cluster.Network.Heal();
    }

    private IEnumerable<string> FindDisposedWhileBusy(int instance) =>
        _shapes.Where(shape => shape.Instances[instance].WasDisposedWhileBusy).Select(shape => shape.Name);

    private Task WaitUntilEligibleAsync(string member) => Eventually.TrueAsync($"{member} is not eligible", async () =>
    {
        var explanation = await _cluster[Voter].Operations().ExplainAsync(Election, Cancelled);
        return explanation!.Candidates.Any(candidate => candidate.Member == member && candidate.Rank is not null);
    });

    private Task EachAsync(Func<Workload, Task> step) => Task.WhenAll(_shapes.Select(step));
}
