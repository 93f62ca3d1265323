using Failover.Audit;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Failover.IntegrationTests.HostFaults;

/// <summary>The application of one member. It uses every extension point, and any one of them can throw or block.</summary>
internal sealed class FaultyApplication : IDisposable
{
    public const string Election = "work";
    public const string Group = "tenants";
    public const string Key = "acme";

    private const string PolicyName = "custom";

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(200);

    private readonly CallSite _site;
    private readonly ServiceJournal _journal;
    private int _healthChecks;

    public FaultyApplication(HostFault fault, ServiceJournal journal)
    {
        _site = fault.Site;
        _journal = journal;
        Fault = new FaultSwitch(fault);
        Telemetry = new FaultyTelemetry(Fault);
    }

    public FaultSwitch Fault { get; }

    public FaultyTelemetry Telemetry { get; }

    /// <summary>A second logging provider, which works.</summary>
    public LogRecorder Logs { get; } = new();

    /// <summary>How often the health check has returned.</summary>
    public int HealthChecks => Volatile.Read(ref _healthChecks);

    /// <summary>Call it in the asynchronous flow that starts the member.</summary>
    public void Register(IFailoverBuilder failover)
    {
        Telemetry.OwnCurrentFlow();
        failover.Services.AddSingleton(this).AddSingleton(Fault).AddSingleton(_journal);
        failover.Services.AddLogging(logging => logging
            .SetMinimumLevel(LogLevel.Trace)
            .AddProvider(Telemetry)
            .AddProvider(Logs)
            .AddFilter<LogRecorder>(null, LogLevel.Information));
        failover.Services.AddHealthChecks().AddCheck<Check>("database");
        failover.UseHealthChecks().AddAuditSink<Sink>().AddLeadershipHandler<Handler>(Election);
        failover.AddElectionGroup(Group).UseKeys<Keys>(Group, Interval, keys => keys.Timeout = TimeSpan.FromSeconds(1));
        if (_site is CallSite.PolicyConstructor or CallSite.Policy)
        {
            failover.AddElection(Election, election => election.Promotion.Policy = PolicyName).AddPromotionPolicy<Policy>(PolicyName);

            // A singleton would be created for the first election, before the fault.
            failover.Services.AddKeyedTransient<IPromotionPolicy, Policy>(PolicyName);
        }
        else
        {
            failover.AddElection(Election);
        }

        if (_site is CallSite.HostedStart or CallSite.HostedStop)
        {
            failover.AddLeaderHostedService<HostedService>(Election);
        }
        else if (_site is >= CallSite.RoundConstructor and <= CallSite.RoundListenerEnd)
        {
            failover.Services.Configure<FailoverOptions>(options => options.Elections[Election].ProgressTimeout = TimeSpan.FromMinutes(10));
            failover.AddLeaderLoop<Round>(Election, Interval, loop => (loop.MaxConcurrency, loop.RetryPeriod) = (1, Interval));
        }
        else
        {
            failover.AddLeaderService<Service>(Election);
        }
    }

    public void Dispose()
    {
        Telemetry.Dispose();
        Logs.Dispose();
    }

    private sealed class Service : LeaderService, IDisposable
    {
        private readonly FaultSwitch _fault;
        private readonly ServiceJournal _journal;

        public Service(FaultSwitch fault, ServiceJournal journal)
        {
            _fault = fault;
            _journal = journal;
            fault.Reach(CallSite.ServiceConstructor);
        }

        public void Dispose() => _fault.Reach(CallSite.ServiceDispose);

        protected internal override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
        {
            _journal.OnStarted(leadership);
            _fault.Reach(CallSite.ServiceStart);
            var work = Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost);

            // The callback that is registered last runs first, so this one can keep the work from ending.
            lost.Register(() => _fault.Reach(CallSite.TokenCallback));
            _journal.OnWorking(leadership);
            await work.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            _fault.Reach(CallSite.ServiceStop);
        }
    }

    private sealed class HostedService(FaultSwitch fault, ServiceJournal journal, Leadership leadership) : IHostedService
    {
        public Task StartAsync(CancellationToken cancellationToken)
        {
            journal.OnStarted(leadership);
            fault.Reach(CallSite.HostedStart);
            journal.OnWorking(leadership);
            return Task.CompletedTask;
        }

        public Task StopAsync(CancellationToken cancellationToken)
        {
            fault.Reach(CallSite.HostedStop);
            return Task.CompletedTask;
        }
    }

    private sealed class Round : ILeaderRound, IDisposable
    {
        private readonly FaultSwitch _fault;
        private readonly ServiceJournal _journal;

        public Round(FaultSwitch fault, ServiceJournal journal)
        {
            _fault = fault;
            _journal = journal;
            fault.Reach(CallSite.RoundConstructor);
        }

        public void Dispose() => _fault.Reach(CallSite.RoundDispose);

        public async Task RunAsync(Leadership leadership, CancellationToken lost)
        {
            _journal.OnStarted(leadership);
            _fault.Reach(CallSite.RoundStart);

            // The first leader's round lasts until the disruption. Later ones return, so that their disposal is not part of a stop.
            var duration = _fault.IsActiveAt(CallSite.RoundDispose) ? TimeSpan.Zero : Timeout.InfiniteTimeSpan;
            _journal.OnWorking(leadership);
            await Task.Delay(duration, TimeProvider.System, lost).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            _fault.Reach(CallSite.RoundStop);
        }
    }

    private sealed class Handler(FaultSwitch fault) : ILeadershipHandler
    {
        public Task OnElectedAsync(Leadership leadership, CancellationToken cancellationToken) => HandleAsync();

        public Task OnRevokedAsync(Leadership leadership, CancellationToken cancellationToken) => HandleAsync();

        public Task OnLeaderChangedAsync(ElectionSnapshot snapshot, CancellationToken cancellationToken) => HandleAsync();

        private Task HandleAsync()
        {
            fault.Reach(CallSite.Handler);
            return Task.CompletedTask;
        }
    }

    private sealed class Policy : IPromotionPolicy
    {
        private readonly FaultSwitch _fault;

        public Policy(FaultSwitch fault)
        {
            _fault = fault;
            fault.Reach(CallSite.PolicyConstructor);
        }

        public ValueTask<PromotionVerdict> DecideAsync(PromotionContext context, CancellationToken cancellationToken)
        {
            _fault.Reach(CallSite.Policy);
            return ValueTask.FromResult(PromotionVerdict.Promote());
        }
    }

    private sealed class Check : IHealthCheck
    {
        private readonly FaultyApplication _application;

        public Check(FaultyApplication application)
        {
            _application = application;
            application.Fault.Reach(CallSite.HealthCheckConstructor);
        }

        public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default)
        {
            _application.Fault.Reach(CallSite.HealthCheck);
            Interlocked.Increment(ref _application._healthChecks);
            return Task.FromResult(HealthCheckResult.Healthy());
        }
    }

    private sealed class Keys : IElectionKeySource, IDisposable
    {
        private readonly FaultSwitch _fault;

        public Keys(FaultSwitch fault)
        {
            _fault = fault;
            fault.Reach(CallSite.KeySourceConstructor);
        }

        public async Task<IReadOnlyCollection<string>> GetKeysAsync(CancellationToken cancellationToken)
        {
            _fault.Reach(CallSite.KeySource);
            if (_fault.IsActiveAt(CallSite.TimeoutCallback))
            {
                cancellationToken.Register(() => _fault.Reach(CallSite.TimeoutCallback));
                await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, cancellationToken);
            }

            return [Key];
        }

        public void Dispose() => _fault.Reach(CallSite.KeySourceDispose);
    }

    private sealed class Sink(FaultSwitch fault) : IAuditSink
    {
        public ValueTask<long> ReadLastNumberAsync(CancellationToken cancellationToken)
        {
            fault.Reach(CallSite.AuditSink);
            return ValueTask.FromResult(0L);
        }

        public ValueTask WriteAsync(IReadOnlyList<AuditRecord> records, CancellationToken cancellationToken)
        {
            fault.Reach(CallSite.AuditSink);
            return ValueTask.CompletedTask;
        }
    }
}
