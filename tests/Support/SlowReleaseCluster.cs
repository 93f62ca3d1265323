using Failover.Operations;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.TestSupport;

/// <summary>Three voters whose leader service does not stop by itself. The test decides when a command times out.</summary>
internal sealed class SlowReleaseCluster : IAsyncDisposable
{
    public const string Election = "work";

    /// <summary>No other timer has this duration.</summary>
    private static readonly TimeSpan OperationTimeout = TimeSpan.FromSeconds(77);

    private readonly SuppressedTimeoutClock _clock = new(OperationTimeout);
    private readonly TaskCompletionSource _started = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _mayStop = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TestCluster _members;

    public SlowReleaseCluster() => _members = new TestCluster(
        3,
        failover =>
        {
            _clock.Register(failover.Services);
            failover.Services.AddSingleton(this);
            failover.AddElection(Election, election => election.StopTimeout = TimeSpan.FromMinutes(5));
            failover.AddLeaderService<SlowService>(Election);
        },
        options =>
        {
            TolerantTimings.ApplyWithStableCoordinator(options);
            options.OperationTimeout = OperationTimeout;

            // The leader's lease must outlast the majority.
            options.LeaseDuration = TimeSpan.FromMinutes(2);
        });

    public TestMember Leader { get; private set; } = null!;

    /// <summary>The leader's operations.</summary>
    public IFailoverOperations Operations => Leader.Operations();

    public async Task StartAsync()
    {
        await _members.StartAsync();
        Leader = await _members.WaitForLeaderAsync(Election);
        await _members.WaitForCandidatesAsync(Election);
        await _started.Task.SoonAsync();
    }

    public Task WaitForHandoverAsync() =>
        _members.WaitUntilAsync(() => Operations.FindElection(Election)?.HandOver is not null, () => "no handover has begun");

    /// <summary>Crashes the other voters, and then lets the service stop. The leader's release can no longer be committed.</summary>
    /// <remarks>Frozen voters would delay each response by the timeout of a probe, which is a third of the lease.</remarks>
    public async Task LoseMajorityAsync()
    {
        await Task.WhenAll(_members.Names.Where(name => name != Leader.Name).Select(_members.CrashAsync));
        await _members.WaitUntilAsync(() => Operations.Status.Coordinator is null, () => "the leader still knows a coordinator");
        _mayStop.SetResult();
    }

    public void ExpireCommands() => _clock.Expire();

    public ValueTask DisposeAsync()
    {
        _mayStop.TrySetResult();
        return _members.DisposeAsync();
    }

    private sealed class SlowService(SlowReleaseCluster cluster) : LeaderService
    {
        protected internal override Task ExecuteAsync(Leadership leadership, CancellationToken lost)
        {
            cluster._started.TrySetResult();
            return cluster._mayStop.Task;
        }
    }
}
