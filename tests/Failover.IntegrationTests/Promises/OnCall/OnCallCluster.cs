using Failover.Driver;
using Failover.IntegrationTests.Randomized;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.IntegrationTests.Promises.OnCall;

/// <summary>A dedicated voter with a webhook, and a non-voting replica that leads an election, three partitions and three keys.</summary>
internal sealed class OnCallCluster : IAsyncDisposable
{
    private const string Voter = "n1";
    private const string Worker = "w1";
    private const int Size = 3;
    private const int ElectionCount = 1 + (2 * Size);

    private readonly Trouble _trouble;
    private readonly TestCluster _members;
    private readonly SteppedClock _clock = new();
    private bool _isWorkerStarting;
    private volatile bool _isLagging;
    private volatile int _lastEndingTerm;

    public OnCallCluster(Trouble trouble)
    {
        _trouble = trouble;
        _members = new TestCluster(1, Register, Configure);
    }

    public OperatorConsole Console { get; } = new(new Journal(0, nameof(OnCallTests)));

    public IFailoverOperations Operations => _members[Voter].Operations();

    public bool HasFailingWork => _trouble is Trouble.Exceptions or Trouble.FailingTimerJob or Trouble.LostLeaders;

    public async Task StartAsync()
    {
        await Console.StartAsync();
        await _members.StartAsync();
        _isWorkerStarting = true;
        await _members.JoinAsync(Worker);
        _isWorkerStarting = false;
        for (var key = 0; key < Size; key++)
        {
            await _members[Worker].Groups.JoinAsync("tenant", $"t{key}");
        }

        await WaitForTermAsync(1);
    }

    public async Task CauseTroubleAsync()
    {
        switch (_trouble)
        {
            case Trouble.ForgottenDrain:
                await LoseLeadersAsync(meanwhile: $"drain {Worker} --reason patch --yes");
                break;
            case Trouble.ForgottenPause:
                await RunAsync("pause * --reason migration");
                await LoseLeadersAsync();
                break;
            case Trouble.Exceptions:
                await FailAsync(TimeSpan.FromMinutes(2));
                break;
            case Trouble.FailingTimerJob:
                await FailAsync(TimeSpan.FromMinutes(30));
                break;
            case Trouble.LostLeaders:
                for (var term = 1; term <= 6; term++)
                {
                    await LoseLeadersAsync();
                    await WaitForTermAsync(term + 1);
                }

                break;
            case Trouble.WaitingPolicy:
                _isLagging = true;
                await LoseLeadersAsync();
                break;
            default:
                _lastEndingTerm = 1;
                break;
        }
    }

    public async Task RepairAsync()
    {
        _isLagging = false;
        if (_trouble == Trouble.ForgottenDrain)
        {
            await RunAsync($"undrain {Worker}");
        }
        else if (_trouble == Trouble.ForgottenPause)
        {
            await RunAsync("resume *");
        }

        await WaitForTermAsync(2);

        // The cluster's clock follows the wall clock with the next audit record.
        _clock.Step(TimeSpan.FromHours(4));
        await RunAsync("pause billing --reason tick");
    }

    public async Task RestartCoordinatorAsync()
    {
        await _members.CrashAsync(Voter);
        await _members.StartAsync(Voter);
    }

    /// <summary>Runs a command line of the CLI, which must succeed, and returns its output.</summary>
    public async Task<string> RunAsync(string command)
    {
        var run = await Console.RunAsync(Operations, "ann", [.. command.Split(' ').Select(word => word.Trim('\''))]);
        Assert.True(run.ExitCode == 0, $"'{command}' exited with {run.ExitCode}: {run.Output}");
        return run.Output;
    }

    public async ValueTask DisposeAsync()
    {
        await _members.DisposeAsync();
        await Console.DisposeAsync();
    }

    private async Task FailAsync(TimeSpan after)
    {
        for (var term = 1; term <= 3; term++)
        {
            _clock.Step(after);
            _lastEndingTerm = term;
            await WaitForTermAsync(term + 1);
        }
    }

    private async Task LoseLeadersAsync(string? meanwhile = null)
    {
        // A real health check would need a short grace period, which a stall on a busy machine could exceed.
        var driver = _members[Worker].Host.Services.GetRequiredService<IMemberDriver>();
        driver.ReportHealth(false, "the disk is full");
        await Eventually.TrueAsync(() => Operations.Status.Elections.All(election => election.Leader is null));
        if (meanwhile is not null)
        {
            await RunAsync(meanwhile);
        }

        driver.ReportHealth(true, reason: null);
        await Eventually.TrueAsync(() => Operations.Status.Members.All(member => member.Unfit is null));
    }

    private Task WaitForTermAsync(int term) => Eventually.TrueAsync(
        () => Operations.Status.Elections.Count(election => election.Leader is not null && election.Term >= term) == ElectionCount);

    private void Configure(FailoverOptions options)
    {
        TolerantTimings.Apply(options);
        options.Quarantine.AfterServiceFailure = TimeSpan.Zero;
        options.Quarantine.AfterResignation = TimeSpan.Zero;
        options.Alerts.Webhook = options.Member == Voter ? Console.Webhook.ToString() : null;
        options.Alerts.NobodyLeadsFor = HasFailingWork ? TimeSpan.FromMinutes(5) : TimeSpan.FromSeconds(1);
    }

    private void Register(IFailoverBuilder failover)
    {
        failover.AddPromotionPolicy<CaughtUp>("caught-up").Services.AddSingleton(this).AddKeyedSingleton<TimeProvider>("Failover", _clock);
        if (!_isWorkerStarting)
        {
            return;
        }

        failover.AddElection("billing", ConfigureElection).AddLeaderService<Job>("billing")
            .AddPartitionedLeaderService<Job>("orders", Size, ConfigureElection)
            .AddElectionGroup("tenant", ConfigureElection).AddLeaderService<Job>("tenant");
    }

    private void ConfigureElection(ElectionOptions election)
    {
        election.Promotion.Policy = _trouble switch
        {
            Trouble.Request or Trouble.EscalatedRequest => "operator-approved",
            Trouble.WaitingPolicy => "caught-up",
            _ => "automatic",
        };
        if (_trouble == Trouble.EscalatedRequest)
        {
            election.Promotion.RequestTimeout = TimeSpan.FromSeconds(1);
        }
    }

    private sealed class Job(OnCallCluster cluster) : LeaderService
    {
        protected internal override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
        {
            while (leadership.Term > cluster._lastEndingTerm)
            {
                await Task.Delay(TimeSpan.FromMilliseconds(20), TimeProvider.System, lost);
            }

            if (cluster.HasFailingWork)
            {
                throw new IOException("the database is down");
            }

            _ = leadership.GetLeaderElection().ResignAsync("the cache is stale", CancellationToken.None);
            await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost);
        }
    }

    private sealed class CaughtUp(OnCallCluster cluster) : IPromotionPolicy
    {
        public ValueTask<PromotionVerdict> DecideAsync(PromotionContext context, CancellationToken cancellationToken) =>
            ValueTask.FromResult(cluster._isLagging ? PromotionVerdict.Wait("the replica lags") : PromotionVerdict.Promote());
    }

    /// <summary>Advances only the wall clock, so that terms are long while leases stay valid.</summary>
    private sealed class SteppedClock : TimeProvider
    {
        private long _ticks;

        public void Step(TimeSpan time) => Interlocked.Add(ref _ticks, time.Ticks);

        public override DateTimeOffset GetUtcNow() => base.GetUtcNow().AddTicks(Interlocked.Read(ref _ticks));
    }
}
