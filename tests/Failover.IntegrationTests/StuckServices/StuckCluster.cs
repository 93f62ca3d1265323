using System.Collections.Concurrent;
using Failover.Administration;
using Failover.Leaderships;
using Failover.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Failover.IntegrationTests.StuckServices;

/// <summary>
/// A voter with a webhook, and the replicas a and b. Replica a leads a key whose service ignores its token in the first term, and a second
/// election. The termination of a process is only recorded.
/// </summary>
internal sealed class StuckCluster : IProcessTerminator, IAsyncDisposable
{
    public const string Key = "tenant~acme";
    public const string Other = "other";

    private readonly StuckServiceAction _action;
    private readonly StopReason _reason;
    private readonly WebApplication _receiver;
    private readonly SkippingClock _clock = new();
    private readonly TaskCompletionSource _siblingFails = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource<string[]> _terminated = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile bool _isUnhealthy;
    private string _starting = "n1";

    private StuckCluster(StopReason reason, StuckServiceAction action)
    {
        (_reason, _action) = (reason, action);
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        _receiver = builder.Build();
        _receiver.Run(async context =>
        {
            if (context.Request.HasJsonContentType())
            {
                Alerts.Enqueue((await context.Request.ReadFromJsonAsync(AlertJson.Default.Alert))!);
            }
        });
        Members = new TestCluster(1, Register, Configure);
    }

    public TestCluster Members { get; }

    /// <summary>The log of replica a.</summary>
    public LogRecorder Logs { get; } = new();

    public ConcurrentQueue<Alert> Alerts { get; } = [];

    /// <summary>The members that have started the key's service, in order.</summary>
    public ConcurrentQueue<string> Starts { get; } = [];

    /// <summary>Ends the stuck service.</summary>
    public TaskCompletionSource MayEnd { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Completes when a process would have been terminated, with the <see cref="Starts"/> until then.</summary>
    public Task<string[]> Terminated => _terminated.Task;

    /// <summary>The <c>ApplicationStopping</c> token of replica a.</summary>
    public CancellationToken Stopping { get; private set; }

    public IFailoverOperations Operations => Members["n1"].Operations();

    /// <summary>Starts the cluster, and asks the service on replica a to stop.</summary>
    public static async Task<StuckCluster> StartAsync(StopReason reason, StuckServiceAction action)
    {
        var cluster = new StuckCluster(reason, action);
        await cluster._receiver.StartAsync();
        await cluster.Members.StartAsync();
        await cluster.JoinAsync("a");
        await cluster.Members["a"].Election(Other).WaitForLeadershipAsync().SoonAsync();
        await Eventually.TrueAsync(() => !cluster.Starts.IsEmpty);
        cluster.Stopping = cluster.Members["a"].Host.Services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping;
        await cluster.JoinAsync("b");
        await cluster.RequestStopAsync();
        return cluster;
    }

    public void FailHealthCheck() => _isUnhealthy = true;

    /// <summary>Advances the clock by which stuck services become overdue, and waits until that time has been evaluated.</summary>
    public async Task SkipAsync(TimeSpan time)
    {
        _clock.Skip(time);
        var polls = _clock.Timers;
        await Eventually.TrueAsync(() => _clock.Timers >= polls + 3);
    }

    public async Task<Alert> WaitForAlertAsync(string name)
    {
        await Eventually.TrueAsync(() => Alerts.Any(alert => alert.Event == name), () => string.Join('\n', Alerts));
        return Assert.Single(Alerts, alert => alert.Event == name);
    }

    public Task WaitForSuccessorAsync() => Eventually.TrueAsync(() => Starts.SequenceEqual(["a", "b"]), () => string.Join(' ', Starts));

    public void Terminate(string message, TimeSpan flushTimeout) => _terminated.TrySetResult([.. Starts]);

    public async ValueTask DisposeAsync()
    {
        MayEnd.TrySetResult();
        await Members.DisposeAsync();
        await _receiver.DisposeAsync();
        Logs.Dispose();
    }

    private async Task JoinAsync(string member)
    {
        _starting = member;
        await Members.JoinAsync(member);
        await Members[member].Groups.JoinAsync("tenant", "acme");
        await Eventually.TrueAsync($"{member} is not eligible", async () =>
            await Operations.ExplainAsync(Key) is { } seen && seen.Candidates.Any(one => one.Member == member && one.Rank is not null));
    }

    private async Task RequestStopAsync()
    {
        // The calls that are not awaited complete only when the service has stopped.
        switch (_reason)
        {
            case StopReason.Unhealthy:
                FailHealthCheck();
                break;
            case StopReason.FailedSibling:
                _siblingFails.SetResult();
                break;
            case StopReason.Resignation:
                _ = Members["a"].Election(Key).ResignAsync();
                break;
            case StopReason.Handover:
                _ = Operations.ExecuteAsync(new OperatorCommand.HandOverLeadership(Key, "b", new OperatorNote("ann", "test", "key")));
                break;
            case StopReason.Balancing:
                // The priority of b has started it.
                break;
            case StopReason.LeftKey:
                _ = Members["a"].Groups.LeaveAsync("tenant", "acme");
                break;
            case StopReason.Shutdown:
                await Members.StopAsync("a");
                break;
            case StopReason.LostLease:
                Members.Network.BlackHole("a");
                break;
        }
    }

    private void Configure(FailoverOptions options)
    {
        TolerantTimings.Apply(options);
        options.LeaseSafetyMargin = TimeSpan.FromSeconds(2);
        options.ShutdownHandOverTimeout = TimeSpan.FromSeconds(2);
        options.HealthCheckInterval = TimeSpan.FromMilliseconds(100);
        options.UnhealthyGracePeriod = TimeSpan.FromSeconds(3);
        options.Alerts.Webhook = options.Member == "n1" ? _receiver.Urls.Single() : null;
    }

    private void Register(IFailoverBuilder failover)
    {
        var member = _starting;
        if (member == "n1")
        {
            return;
        }

        failover.Services.AddSingleton(this);
        failover.AddElection(Other).AddLeaderService<Relay>("tenant").AddLeaderService<Sibling>("tenant").AddElectionGroup("tenant", group =>
        {
            group.StuckServiceAction = _action;
            group.StopTimeout = TimeSpan.FromSeconds(1);
            group.Priority = member == "b" ? 1 : 0;
            group.AutoBalance = _reason == StopReason.Balancing;
            group.BalanceDelay = TimeSpan.Zero;
        });
        if (member == "a")
        {
            failover.UseHealthChecks().Services
                .AddSingleton<ILoggerProvider>(Logs)
                .AddSingleton<IProcessTerminator>(this)
                .AddSingleton(provider => ActivatorUtilities.CreateInstance<StuckServiceTracker>(provider, _clock))
                .AddHealthChecks().AddCheck("progress", () => _isUnhealthy ? HealthCheckResult.Unhealthy() : HealthCheckResult.Healthy());
        }
    }

    private sealed class SkippingClock : TimeProvider
    {
        private long _skipped;
        private int _timers;

        public int Timers => Volatile.Read(ref _timers);

        public void Skip(TimeSpan time) => Interlocked.Add(ref _skipped, (long)(time.TotalSeconds * TimestampFrequency));

        public override long GetTimestamp() => base.GetTimestamp() + Interlocked.Read(ref _skipped);

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            Interlocked.Increment(ref _timers);
            return base.CreateTimer(callback, state, dueTime, period);
        }
    }

    private sealed class Relay(StuckCluster cluster, IFailoverCluster own) : LeaderService
    {
        protected internal override Task ExecuteAsync(Leadership leadership, CancellationToken lost)
        {
            cluster.Starts.Enqueue(own.Member);
            return leadership.Term == 1 ? cluster.MayEnd.Task : Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost);
        }
    }

    private sealed class Sibling(StuckCluster cluster) : LeaderService
    {
        protected internal override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
        {
            if (leadership.Term == 1)
            {
                await cluster._siblingFails.Task.WaitAsync(lost);
                throw new IOException("denied");
            }
        }
    }
}
