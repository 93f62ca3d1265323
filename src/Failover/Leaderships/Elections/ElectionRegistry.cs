using System.Collections.Concurrent;
using Failover.Configuration;
using Failover.Diagnostics;
using Failover.Driver;
using Failover.Shared;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.Leaderships;

/// <summary>The elections of this host. Thread-safe.</summary>
internal sealed class ElectionRegistry : ILeaderElectionFactory
{
    private readonly Dictionary<string, LeaderElection> _elections;
    private readonly ClusterSettings _settings;
    private readonly FailoverRegistrations _registrations;
    private readonly ElectionFactory _factory;
    private readonly IServiceScopeFactory _scopes;
    private readonly DriverContext _context;
    private readonly FailoverMetrics _metrics;
    private readonly GuardedLoggerFactory _loggerFactory;
    private readonly List<AsyncServiceScope> _handlerScopes = [];
    private readonly ConcurrentQueue<HandlerPump> _pumps = [];

    /// <summary>Guards the elections of groups, which come and go, and their handlers.</summary>
    private readonly Lock _gate = new();
    private readonly Dictionary<string, List<HandlerPump>> _groupHandlers;

    /// <summary>The elections of groups by name, oldest first. All but the last of a name are being left.</summary>
    private readonly Dictionary<string, LeaderElection[]> _joined = new(ElectionNames.Comparer);

    /// <summary>Creates the elections without starting them.</summary>
    public ElectionRegistry(
        ClusterSettings settings,
        FailoverRegistrations registrations,
        ElectionFactory factory,
        IServiceScopeFactory scopes,
        DriverContext context,
        FailoverMetrics metrics,
        GuardedLoggerFactory loggerFactory)
    {
        _settings = settings;
        _registrations = registrations;
        _factory = factory;
        _scopes = scopes;
        _context = context;
        _metrics = metrics;
        _loggerFactory = loggerFactory;
        _elections = settings.Elections.ToDictionary(
            election => election.Key,
            election => factory.Create(election.Key, election.Value),
            StringComparer.OrdinalIgnoreCase);
        _groupHandlers = settings.Groups.Keys.ToDictionary(group => group, _ => new List<HandlerPump>(), StringComparer.OrdinalIgnoreCase);
    }

    /// <inheritdoc />
    public IReadOnlyCollection<string> Names => _elections.Keys;

    /// <summary>The host's only election, used to resolve an unkeyed ILeaderElection.</summary>
    /// <exception cref="InvalidOperationException">The host does not have exactly one election.</exception>
    public ILeaderElection Only => _elections.Count switch
    {
        1 => _elections.Values.Single(),
        _ when LeaderServiceRunner.CurrentLeadership is not null => throw new InvalidOperationException(
            "Cannot resolve ILeaderElection without a name, because this host does not have exactly one ordinary election. For a leader " +
            "service's own election, call leadership.GetLeaderElection(). For another one, use [FromKeyedServices] with its name."),
        0 when _groupHandlers.Count > 0 => throw new InvalidOperationException(
            "Cannot resolve ILeaderElection, because this host has only election groups. Use IElectionGroups.Find(group, key)."),
        0 => throw new InvalidOperationException(
            $"Cannot resolve ILeaderElection because no election is registered. {ElectionAdvice.Declare("name")}"),
        _ => throw new InvalidOperationException(
            "Cannot resolve ILeaderElection without a name because several elections are registered: " +
            $"{string.Join(", ", Names.Order(StringComparer.Ordinal))}. " +
            "Pass the name of the one that you need to [FromKeyedServices], GetRequiredKeyedService or ILeaderElectionFactory.Get."),
    };

    /// <summary>The elections as observers for the driver to notify.</summary>
    public IEnumerable<KeyValuePair<string, IElectionObserver>> Observers =>
        _elections.Select(election => KeyValuePair.Create(election.Key, (IElectionObserver)election.Value));

    /// <summary>All current elections, including those of groups.</summary>
    public IReadOnlyCollection<LeaderElection> Elections
    {
        get
        {
            lock (_gate)
            {
                return [.. _elections.Values, .. _joined.Values.SelectMany(elections => elections)];
            }
        }
    }

    /// <inheritdoc />
    public ILeaderElection? Find(string name)
    {
        ArgumentNullException.ThrowIfNull(name);
        if (_elections.TryGetValue(name, out var election))
        {
            return election;
        }

        lock (_gate)
        {
            return _joined.GetValueOrDefault(name)?[^1];
        }
    }

    /// <inheritdoc />
    public ILeaderElection Get(string name)
    {
        ArgumentNullException.ThrowIfNull(name);
        if (_settings.PartitionSets.TryGetValue(name, out var set))
        {
            throw new ArgumentException(
                $"'{name}' is a partition set, not an election. Pass the Election of one of its partitions, such as '{set[0]}'.",
                nameof(name));
        }

        return Find(name) ?? throw new ArgumentException(DescribeUnknown(name), nameof(name));
    }

    /// <summary>Creates an election of a group, with the group's options, leader services and handlers.</summary>
    public LeaderElection Add(ElectionKey key)
    {
        var election = _factory.Create(key.Election, _settings.Groups[key.Group], key);
        lock (_gate)
        {
            foreach (var handler in _groupHandlers[key.Group])
            {
                election.AddHandler(handler);
            }

            _joined[key.Election] = [.. _joined.GetValueOrDefault(key.Election, []), election];
        }

        return election;
    }

    /// <summary>Removes an election that this member has left.</summary>
    public void Remove(LeaderElection election)
    {
        lock (_gate)
        {
            if (_joined.Remove(election.Name, out var all) && Array.FindAll(all, other => other != election) is [_, ..] others)
            {
                _joined[election.Name] = others;
            }
        }
    }

    /// <summary>Creates the leadership handlers. Call once, before the driver raises any event.</summary>
    public void Start()
    {
        var logger = _loggerFactory.CreateLogger(LogCategories.ElectionRegistry);
        foreach (var advice in _settings.Advice)
        {
            logger.ConfigurationAdvice(advice);
        }

        if (_settings.Timing is { IsDerived: true } timing)
        {
            logger.TimingsDerived(
                timing.Lease.TotalMilliseconds,
                timing.RenewalInterval.TotalMilliseconds,
                timing.SafetyMargin.TotalMilliseconds,
                timing.LowerElectionTimeout.TotalMilliseconds,
                timing.UpperElectionTimeout.TotalMilliseconds);
        }

        _metrics.Started(Names);

        // All elections share one queue, because there may be thousands.
        if (_pumps.IsEmpty)
        {
            var hasOneElection = _elections.Count == 1 && _groupHandlers.Count == 0;
            var reporter = StartPump(
                new LeadershipReporter(_context, hasOneElection, _metrics, _loggerFactory.CreateLogger(LogCategories.LeadershipReporter)));
            foreach (var name in _elections.Keys.Concat(_groupHandlers.Keys))
            {
                AddHandler(name, reporter);
            }
        }

        // If the host retries a failed start, the handlers that already have a pump must not receive each event twice.
        foreach (var (_, type, election) in _registrations.Handlers.Skip(_pumps.Count - 1))
        {
            var scope = _scopes.CreateAsyncScope();
            _handlerScopes.Add(scope);
            var handler = (ILeadershipHandler)scope.ServiceProvider.GetRequiredService(type);
            var pump = StartPump(handler);
            var set = _settings.PartitionSets.GetValueOrDefault(election);
            foreach (var name in set?.Partitions.Select(partition => partition.Election) ?? [election])
            {
                AddHandler(name, pump);
            }
        }
    }

    /// <summary>Completes the elections and stops their handlers. Call after the driver has stopped.</summary>
    public async Task CompleteAsync(CancellationToken cancellationToken)
    {
        foreach (var election in Elections)
        {
            election.Complete();
        }

        await Task.WhenAll(_pumps.Select(pump => pump.StopAsync(cancellationToken))).ConfigureAwait(false);
        _context.Changes.Flush();
        foreach (var scope in _handlerScopes)
        {
            try
            {
                await scope.DisposeAsync().ConfigureAwait(false);
            }
#pragma warning disable CA1031 // A handler may throw anything, and the others must still be disposed of.
            catch (Exception error)
#pragma warning restore CA1031
            {
                _loggerFactory.CreateLogger(LogCategories.ElectionRegistry).HandlerDisposalFailed(LogText.Of(error));
            }
        }

        _handlerScopes.Clear();
    }

    private string DescribeUnknown(string name)
    {
        if (_groupHandlers.ContainsKey(name))
        {
            return $"'{name}' is an election group, so it needs a key. Use IElectionGroups.Find(\"{name}\", key), or for an endpoint, " +
                $"RedirectToLeader(\"{name}\", routeParameter).";
        }

        if (NameSyntax.GroupOf(name) is not { } group)
        {
            return $"No election '{name}' is registered. Registered elections: {(Names.Count == 0 ? "none" : string.Join(", ", Names))}. " +
                ElectionAdvice.Declare(name);
        }

        return _groupHandlers.ContainsKey(group)
            ? $"'{ElectionNames.Display(name)}' is not an election that this member has joined. " +
                $"Call IElectionGroups.JoinAsync(\"{group}\", key), which returns the election."
            : GroupAdvice.Unknown(group, _groupHandlers.Keys);
    }

    /// <summary>Adds a handler to an election, or to all current and future elections of a group.</summary>
    private void AddHandler(string name, HandlerPump handler)
    {
        if (!_groupHandlers.TryGetValue(name, out var handlers))
        {
            _elections[name].AddHandler(handler);
            return;
        }

        lock (_gate)
        {
            handlers.Add(handler);
            foreach (var election in Elections.Where(election => name.Equals(election.Key?.Group, StringComparison.OrdinalIgnoreCase)))
            {
                election.AddHandler(handler);
            }
        }
    }

    private HandlerPump StartPump(ILeadershipHandler handler)
    {
        var pump = _factory.CreatePump(handler);
        _pumps.Enqueue(pump);
        return pump;
    }
}
