using System.Collections.Concurrent;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace Failover.IntegrationTests.Deployments;

/// <summary>
/// One voter, and replicas whose health check fails until the test warms them up. In a single election, a replica reports a position that
/// depends on the first letter of its name: 100 for a, 900 for b, and 500 for c.
/// </summary>
internal sealed class SlowApplication : IAsyncDisposable
{
    public const string Voter = "n1";

    private const string Jobs = "jobs";

    private readonly ConcurrentDictionary<string, bool> _isWarm = new();
    private readonly ConcurrentDictionary<string, int> _running = new();
    private readonly string _policy;
    private int _starts;

    public SlowApplication(string policy, int elections)
    {
        _policy = policy;
        Elections = elections;
        Cluster = new TestCluster(1, Configure, options =>
        {
            TolerantTimings.Apply(options);
            options.Candidate = options.Member != Voter;
            options.WarmUp = false;
            options.HealthCheckInterval = TimeSpan.FromMilliseconds(50);
            options.UnhealthyGracePeriod = TimeSpan.FromMinutes(10);
        });
    }

    public TestCluster Cluster { get; }

    public int Elections { get; }

    public bool NeedsApproval => _policy != PromotionPolicy.AutomaticName;

    public IFailoverOperations Operations => Cluster[Voter].Operations();

    public int Starts => Volatile.Read(ref _starts);

    public bool RunsAllWork => _running.Values.Sum() == Elections;

    public int CountServices(string replica) => _running.GetValueOrDefault(replica);

    /// <summary>Starts a cold replica, and waits until only its health can keep it from being promoted.</summary>
    public async Task StartAsync(string replica)
    {
        _isWarm[replica] = false;
        await Cluster.JoinAsync(replica);
        await Eventually.TrueAsync(
            $"{replica} has not registered", async () => await ExplainAsync(replica) is { Rank: not null } or { CanForce: true });
    }

    public Task WarmUpAsync(string replica)
    {
        _isWarm[replica] = true;
        return Eventually.TrueAsync($"{replica} is not eligible", async () => await ExplainAsync(replica) is { Rank: not null });
    }

    public Task WaitForWorkAsync() => Cluster.WaitUntilAsync(() => RunsAllWork, () => $"the services are {string.Join(", ", _running)}");

    public ValueTask DisposeAsync() => Cluster.DisposeAsync();

    private async Task<CandidateReport?> ExplainAsync(string replica)
    {
        var explanation = await Operations.ExplainAsync(Elections == 1 ? Jobs : $"{Jobs}.0", TestContext.Current.CancellationToken);
        return explanation?.Candidates.FirstOrDefault(candidate => candidate.Member == replica);
    }

    private void Configure(IFailoverBuilder failover)
    {
        failover.UseHealthChecks();
        failover.Services.AddSingleton(this).AddHealthChecks().AddCheck<WarmUpCheck>("cache");
        if (Elections == 1)
        {
            failover.AddElection(Jobs, ConfigureElection).AddLeaderService<Work>(Jobs);
            failover.Services.AddHostedService<PositionReporter>();
        }
        else
        {
            failover.AddPartitionedLeaderService<Work>(Jobs, Elections, ConfigureElection);
        }
    }

    private void ConfigureElection(ElectionOptions election)
    {
        election.Promotion.Policy = _policy;

        // The script balances at the end. On a busy machine, BalanceDelay could elapse in the middle of a deployment.
        election.AutoBalance = false;
    }

    private sealed class WarmUpCheck(SlowApplication application, IOptions<FailoverOptions> options) : IHealthCheck
    {
        public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default)
        {
            var isWarm = application._isWarm.GetValueOrDefault(options.Value.Member!, true);
            return Task.FromResult(isWarm ? HealthCheckResult.Healthy() : HealthCheckResult.Unhealthy("loading"));
        }
    }

    private sealed class PositionReporter(ILeaderElection election, IOptions<FailoverOptions> options) : IHostedService
    {
        public Task StartAsync(CancellationToken cancellationToken)
        {
            election.ReportPosition(options.Value.Member![0] switch
            {
                'a' => 100,
                'b' => 900,
                'c' => 500,
                _ => 0,
            });
            return Task.CompletedTask;
        }

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }

    private sealed class Work(SlowApplication application, IOptions<FailoverOptions> options) : LeaderService
    {
        protected internal override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
        {
            Interlocked.Increment(ref application._starts);
            AddRunning(1);
            await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            AddRunning(-1);
        }

        private void AddRunning(int change) =>
            application._running.AddOrUpdate(options.Value.Member!, change, (_, count) => count + change);
    }
}
