using System.Collections.Concurrent;
using Failover.IntegrationTests.Randomized;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.IntegrationTests.RandomCalls;

/// <summary>One cluster and one seed. Phases of random calls alternate with quiet ones, in which the wanted work must start.</summary>
internal sealed class CallScenario : IAsyncDisposable
{
    private const int Phases = 3;

    /// <summary>Exceeds a handover's timeout of a minute. Counting polls makes the limit grow when the machine stalls.</summary>
    private const int MaxPolls = 900;

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    private readonly Journal _journal;
    private readonly Plan _plan;
    private readonly CallChecker _calls;
    private readonly WorkChecker _work;
    private readonly RoundChecker _rounds;
    private readonly RandomOperator _operator;
    private readonly ConcurrentDictionary<string, RandomHost> _hosts = [];
    private readonly List<Task> _supervisors = [];

    /// <summary>Guards <see cref="_cluster"/>, which is not thread-safe, and <see cref="_nextHost"/>.</summary>
    private readonly Lock _lock = new();
    private readonly TestCluster _cluster;
    private RandomHost? _nextHost;
    private volatile bool _isOver;

    public CallScenario(Journal journal)
    {
        _journal = journal;
        _plan = new Plan(journal.Seed);
        _calls = new CallChecker(journal);
        _work = new WorkChecker(journal);
        _rounds = new RoundChecker(_plan, _work, journal);
        _operator = new RandomOperator(_plan, _calls, journal);
        _cluster = new TestCluster(_plan.Members.Count(Plan.IsVoter), Register, Configure);
    }

    public async Task RunAsync()
    {
        _journal.Step(_plan.ToString());
        _supervisors.AddRange(_plan.Members.Select(SuperviseAsync));
        for (var phase = 0; phase < Phases && !_journal.HasFindings; phase++)
        {
            await GenerateAsync();
            await ConvergeAsync();
        }

        foreach (var feature in _plan.Used)
        {
            _journal.Marks.Enqueue(feature.ToString());
        }
    }

    public async ValueTask DisposeAsync()
    {
        _isOver = _plan.IsQuiet = true;
        await using (_cluster)
        {
            await Task.WhenAll(_supervisors).SoonAsync();
        }
    }

    private void Register(IFailoverBuilder failover)
    {
        failover.Services.AddSingleton(_plan).AddSingleton(_calls).AddSingleton(_work).AddSingleton(_rounds);
        failover.Services.AddSingleton(new ProgressChecker(_journal));
        _nextHost!.Configure(failover);
    }

    private void Configure(FailoverOptions options)
    {
        options.WarmUp = false;
        options.LeaseDuration = TimeSpan.FromSeconds(_plan.Keys.Length < 100 ? 2.5 : 6);
        options.OperationTimeout = TimeSpan.FromSeconds(3);
        options.Quarantine.AfterResignation = options.Quarantine.AfterServiceFailure = _plan.Duration(300);
        options.HealthCheckInterval = options.UnhealthyGracePeriod = PollInterval;
    }

    private async Task GenerateAsync()
    {
        _journal.Step("random calls");
        _plan.IsQuiet = false;
        if (_plan.Generates(Feature.Partitions, oneIn: 2))
        {
            var member = _plan.Pick(_plan.Members);
            _journal.Step($"partition {member}");
            _cluster.Network.BlackHole(member);
        }

        var phase = Task.Delay(TimeSpan.FromMilliseconds(1500 + _plan.Next(2000)), TimeProvider.System);
        while (!phase.IsCompleted)
        {
            await Task.WhenAny(_operator.OperateAsync(_hosts[_plan.Pick(_plan.Members)]), _plan.DelayAsync(100));
            await _plan.DelayAsync(_plan.MaxPauseMs);
        }
    }

    private async Task ConvergeAsync()
    {
        _journal.Step("quiet");
        _rounds.OnQuietPhaseBegan();
        _plan.IsQuiet = true;
        _cluster.Network.Heal();
        var restoring = Task.CompletedTask;
        for (var poll = 0; !_journal.HasFindings; poll++)
        {
            await Task.Delay(PollInterval, TimeProvider.System);
            var differences = FindDifferences();
            if (differences is [])
            {
                return;
            }

            if (poll == MaxPolls)
            {
                _journal.Report("every call completes, and exactly the wanted work runs", string.Join('\n', differences.Take(10)));
            }
            else if (restoring.IsCompleted)
            {
                restoring = _operator.RestoreAsync(_hosts[_plan.Pick(_plan.Members)], maxCommands: 100);
            }
        }
    }

    private string[] FindDifferences()
    {
        var hosts = _hosts.Values;
        var eligible = hosts.Where(host => host.IsCandidate && host.IsHealthy)
            .SelectMany(host => host.Caller.GetWantedElections(), (host, election) => (Host: host, Election: election))
            .ToLookup(wanted => wanted.Election, wanted => wanted.Host);
        return
        [
            .. hosts.Where(host => !host.IsRunning || host.Operations.Outage is not null).Select(host => $"{host} has no session"),
            .. _calls.FindIncomplete(),
            .. _work.FindDifferences(eligible),
            .. _rounds.FindDifferences(eligible.Select(election => election.Key)),
        ];
    }

    /// <summary>Restarts a member whenever its host has ended, as a service manager does.</summary>
    private async Task SuperviseAsync(string name)
    {
        for (var number = 1; ; number++)
        {
            var host = new RandomHost($"{name}#{number}", _plan, _journal);
            using var ended = new CancellationTokenSource();
            var starting = StartAsync(name, host);
            var calling = Task.WhenAll(host.KeepCallingAsync(ended.Token), host.KeepCallingAsync(ended.Token));
            var hasEnded = await EndAtRandomAsync(await starting, host);
            await _plan.DelayAsync(300);
            await ended.CancelAsync();
            await calling;
            if (!hasEnded)
            {
                return;
            }
        }
    }

    private async Task<TestMember> StartAsync(string name, RandomHost host)
    {
        Task starting;
        TestMember member;
        lock (_lock)
        {
            _nextHost = host;
            starting = _calls.RunAsync(
                $"{host} Start",
                () => Plan.IsVoter(name) ? _cluster.StartAsync(name) : _cluster.JoinAsync(name),
                error => error is OperationCanceledException && host.IsStopping);
            member = _cluster[name];
            _hosts[name] = host;
        }

        if (_plan.Generates(Feature.StopDuringStart, oneIn: 4))
        {
            await _plan.DelayAsync(100);
            host.Lifetime.StopApplication();
            if (_plan.OneIn(2))
            {
                await _calls.RunAsync($"{host} {Feature.StopDuringStart}", () => member.Host.StopAsync());
                _work.OnClosed(host);

                // The disposal that follows would hide a host that joins the cluster after its stop.
                await Task.Delay(5 * PollInterval, TimeProvider.System);
            }
        }

        await starting;
        return member;
    }

    /// <summary>Ends a host after a random time, or when it requests its own stop. Returns false if the scenario ends first.</summary>
    private async Task<bool> EndAtRandomAsync(TestMember member, RandomHost host)
    {
        Feature? end = null;
        while (end is null && !_isOver)
        {
            await Task.Delay(PollInterval, TimeProvider.System);
            if (host.IsStopping)
            {
                end = Feature.Stop;
            }
            else if (_plan.OneIn(Plan.IsVoter(member.Name) ? 80 : 15))
            {
                end = _plan.Choose(Feature.Stop, Feature.Crash);
            }
        }

        host.MarkStopping();
        if (end is not null && !member.IsGone)
        {
            await _calls.RunAsync($"{host} {end}", () => EndAsync(member, end.Value));
        }

        if (end is Feature.Stop or Feature.DisposeHost)
        {
            _work.OnClosed(host);
        }

        return end is not null;
    }

    private Task EndAsync(TestMember member, Feature end)
    {
        lock (_lock)
        {
            return end switch
            {
                Feature.Crash => _cluster.CrashAsync(member.Name),
                Feature.DisposeHost => Task.Run(member.Host.Dispose),
                _ => _cluster.StopAsync(member.Name),
            };
        }
    }
}
