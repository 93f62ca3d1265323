using Failover.Driver;
using Failover.IntegrationTests.Randomized;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Failover.IntegrationTests.RandomCalls;

/// <summary>The application in one run of a member, from the host's creation until after its disposal. Thread-safe.</summary>
internal sealed class RandomHost(string name, Plan plan, Journal journal) : IHostedService
{
    public const string Single = "single";
    public const string Group = "group";

    private const int ShutdownTimedOutEvent = 1401;

    private DriverContext _driver = null!;
    private volatile bool _isEnding;

    public RandomCaller Caller { get; private set; } = null!;

    public IFailoverOperations Operations { get; private set; } = null!;

    public IHostApplicationLifetime Lifetime { get; private set; } = null!;

    public bool IsCandidate { get; } = !plan.Generates(Feature.Observers, oneIn: 3);

    public bool IsHealthy { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); } = true;

    public bool IsStopping => _isEnding || Lifetime.ApplicationStopping.IsCancellationRequested;

    public bool IsRunning => Lifetime.ApplicationStarted.IsCancellationRequested && !IsStopping;

    public void Configure(IFailoverBuilder failover)
    {
        failover.AddElection(Single, Configure).AddElectionGroup(Group, Configure).UseHealthChecks();
        failover.AddLeaderService<RandomWork.Plain>(Single).AddLeaderHostedService<RandomWork.Hosted>(Single);
        failover.AddLeaderService<RandomWork.Plain>(Group).AddLeaderHostedService<RandomWork.Hosted>(Group);
        if (plan.HasLoops)
        {
            var interval = TimeSpan.FromMilliseconds(plan.Keys.Length < 100 ? 100 : 2000);
            failover.AddLeaderLoop<RandomRound>(Single, interval, Configure).AddLeaderLoop<RandomRound>(Group, interval, Configure);
        }

        failover.Services.AddSingleton(this).AddSingleton<RandomCaller>().AddSingleton<RandomWork>().AddHostedService(Attach);
        failover.Services.AddLogging(logging => logging.AddProvider(new JournalLogger(journal, name) { Logged = OnLogged }));
        failover.Services.AddHealthChecks().AddCheck("random", () => new(IsHealthy ? HealthStatus.Healthy : HealthStatus.Unhealthy));
    }

    /// <summary>Call this before a disposal or a crash, which do not cancel <c>ApplicationStopping</c>.</summary>
    public void MarkStopping() => _isEnding = true;

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        await Task.Yield();
        await CallRepeatedlyAsync(Feature.CallsDuringStart, plan.Next(20 + (2 * plan.Keys.Length)));
        StallDriver(rounds: 100);
    }

    public Task StopAsync(CancellationToken cancellationToken) => CallRepeatedlyAsync(Feature.CallsDuringStop, plan.Next(20));

    /// <summary>Makes calls in the background. A slow call is not awaited for long, so that later calls overlap it.</summary>
    public async Task KeepCallingAsync(CancellationToken token)
    {
        while (!token.IsCancellationRequested)
        {
            await plan.DelayAsync(plan.MaxPauseMs, CancellationToken.None);
            if (IsRunning || plan.Generates(IsStopping ? Feature.CallsDuringStop : Feature.CallsDuringStart))
            {
                await Task.WhenAny(Caller.CallAsync(null, CancellationToken.None), plan.DelayAsync(500, token));
            }
        }
    }

    public override string ToString() => name;

    private RandomHost Attach(IServiceProvider services)
    {
        Caller = services.GetRequiredService<RandomCaller>();
        Operations = services.GetRequiredService<IFailoverOperations>();
        Lifetime = services.GetRequiredService<IHostApplicationLifetime>();
        _driver = services.GetRequiredService<DriverContext>();
        return this;
    }

    private void Configure(ElectionOptions election)
    {
        election.Candidate = IsCandidate;
        election.ServiceFailureAction = plan.FailureAction;
        election.BalanceDelay = election.RestartDelay = election.MaxRestartDelay = TimeSpan.FromMilliseconds(200);
        election.StopTimeout = TimeSpan.FromSeconds(plan.Uses(Feature.ShortStopTimeout) ? 0.1 : 30);
        election.Promotion.Policy = plan.Uses(Feature.Approval) ? "operator-approved" : "automatic";

        // On a busy machine, starting hundreds of services takes longer than this timeout, and the cluster would not converge.
        if (plan.Keys.Length < 100 && plan.Uses(Feature.ProgressTimeout))
        {
            election.ProgressTimeout = TermProgress.Timeout;
        }
        else if (plan.MaxConcurrency is not null)
        {
            // A limit requires a timeout. No scenario reaches this one.
            election.ProgressTimeout = TimeSpan.FromHours(1);
        }
    }

    private void Configure(LeaderLoopOptions loop)
    {
        loop.MaxConcurrency = plan.MaxConcurrency;
        loop.RetryPeriod = TimeSpan.FromMilliseconds(plan.Pick([0, 300]));
    }

    private async Task CallRepeatedlyAsync(Feature occasion, int count)
    {
        for (var call = 0; call < count && plan.Generates(occasion); call++)
        {
            await Caller.CallAsync();
        }
    }

    /// <summary>Delays the next rounds of the driver's loop, so that the cluster can act between two batches of queued calls.</summary>
    private void StallDriver(int rounds)
    {
        if (rounds > 0 && plan.Generates(Feature.Stalls))
        {
            _driver.Inbox.Post(_ =>
            {
                plan.Stall();
                StallDriver(rounds - 1);
            });
        }
    }

    private void OnLogged(LogLevel level, EventId id, Exception? error)
    {
        // Lower ids belong to the generic host, which logs a cancelled start as an error.
        var isUnexpected = id.Id >= 1000 && error?.ToString().Contains(RandomWork.InjectedFailure, StringComparison.Ordinal) == false;
        if ((level >= LogLevel.Error && isUnexpected) || id.Id == ShutdownTimedOutEvent)
        {
            journal.Report("only the injected failures occur", $"{name} logged event {id.Id}. {error}");
        }

        if (plan.Generates(Feature.Stalls, oneIn: 10 + plan.Keys.Length))
        {
            plan.Stall();
        }
    }
}
