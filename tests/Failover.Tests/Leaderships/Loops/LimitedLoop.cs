using System.Threading.Channels;
using Failover.Leaderships;

namespace Failover.Tests.Leaderships.Loops;

/// <summary>A loop with a limit on the partitions of a set, with a progress timeout of 20 s. The test ends each round.</summary>
internal sealed class LimitedLoop : IAsyncDisposable
{
    private readonly Channel<StartedRound> _started = Channel.CreateUnbounded<StartedRound>();

    public LimitedLoop(int limit, double interval = 3600, double retryPeriod = 30)
    {
        Harness = Harness.Create(failover => failover
            .AddPartitionSet("shards", 8, set => set.ProgressTimeout = TimeSpan.FromSeconds(20))
            .AddLeaderLoop<ScriptedRound>("shards", TimeSpan.FromSeconds(interval), loop =>
            {
                loop.MaxConcurrency = limit;
                loop.RetryPeriod = TimeSpan.FromSeconds(retryPeriod);
            }));
        Harness.Script.Body = (leadership, lost) =>
        {
            var round = new StartedRound(leadership, Thread.CurrentThread.IsThreadPoolThread, new TaskCompletionSource());
            _started.Writer.TryWrite(round);
            return round.End.Task.WaitAsync(IgnoresLost ? CancellationToken.None : lost);
        };
    }

    public Harness Harness { get; }

    public bool IgnoresLost { get; init; }

    public bool HasStartedRound => _started.Reader.Count > 0;

    public LeaderElection this[int partition] => (LeaderElection)Harness.Registry.Get($"shards.{partition}");

    /// <summary>Leads a partition for which a slot is free, and returns its round.</summary>
    public Task<StartedRound> StartAsync(int partition, long term = 1)
    {
        this[partition].OnLeadershipBegan(term, Harness.GrantLongLease());
        return NextAsync(partition);
    }

    /// <summary>Leads a partition for which no slot is free, and waits until it is in the queue.</summary>
    public Task QueueAsync(int partition, long term = 1)
    {
        this[partition].OnLeadershipBegan(term, Harness.GrantLongLease());
        return WaitUntilQueuedAsync(partition);
    }

    public Task WaitUntilQueuedAsync(int partition) =>
        Eventually.TrueAsync(() => ((HeldLeadership)this[partition].Leadership!).Progress!.Loops[0].IsWaitingForSlot);

    /// <summary>Returns the next round that starts, which must belong to this partition, and must start outside the thread pool.</summary>
    public async Task<StartedRound> NextAsync(int partition)
    {
        var round = await NextAsync();
        Assert.Equal(this[partition].Name, round.Leadership.Election);
        return round;
    }

    public async Task<StartedRound> NextAsync()
    {
        var round = await _started.Reader.ReadAsync().SoonAsync();
        Assert.False(round.IsOnThreadPool);
        return round;
    }

    /// <summary>Stops a term as the driver does after a handover or a resignation, and waits for its release.</summary>
    public async Task ReleaseAsync(int partition, long term = 1)
    {
        this[partition].OnReleaseRequested(term, "test");
        Assert.Equal($"released shards.{partition} {term}", await Harness.Driver.NextAsync());
    }

    public ValueTask DisposeAsync() => Harness.DisposeAsync();

    public sealed record StartedRound(Leadership Leadership, bool IsOnThreadPool, TaskCompletionSource End);
}
