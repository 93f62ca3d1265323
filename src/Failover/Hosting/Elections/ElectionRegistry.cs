using System.Collections.Concurrent;
using Failover.Diagnostics;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Failover.Hosting;

/// <summary>The elections of this host. Safe to use from any thread.</summary>
internal sealed class ElectionRegistry : ILeaderElectionFactory
{
    private readonly Dictionary<string, LeaderElection> _elections;
    private readonly ClusterSettings _settings;
    private readonly FailoverRegistrations _registrations;
    private readonly ElectionFactory _factory;
    private readonly MemberDriverProxy _driver;
    private readonly IServiceScopeFactory _scopes;
    private readonly FailoverMetrics _metrics;
    private readonly ILoggerFactory _loggerFactory;
    private readonly List<AsyncServiceScope> _handlerScopes = [];
    private readonly ConcurrentQueue<HandlerPump> _pumps = [];

    /// <summary>Creates the elections; nothing runs yet.</summary>
    public ElectionRegistry(
        ClusterSettings settings,
        FailoverRegistrations registrations,
        ElectionFactory factory,
        MemberDriverProxy driver,
        IServiceScopeFactory scopes,
        FailoverMetrics metrics,
        ILoggerFactory loggerFactory)
    {
        _settings = settings;
        _registrations = registrations;
        _factory = factory;
        _driver = driver;
        _scopes = scopes;
        _metrics = metrics;
        _loggerFactory = loggerFactory;
        _elections = settings.Elections.ToDictionary(
            election => election.Key,
            election => factory.Create(election.Key, election.Value),
            StringComparer.OrdinalIgnoreCase);
    }

    /// <inheritdoc />
    public IReadOnlyCollection<string> Names => _elections.Keys;

    /// <summary>The one election of this host, for those who ask for an election without a name.</summary>
    /// <exception cref="InvalidOperationException">There is none, or more than one; the message lists them.</exception>
    public ILeaderElection Only => _elections.Count switch
    {
        1 => _elections.Values.Single(),
        0 => throw new InvalidOperationException(
            "An ILeaderElection was asked for, and no election is registered. Call AddElection(\"name\"), " +
            "or add one to the configuration."),
        _ => throw new InvalidOperationException(
            $"An ILeaderElection was asked for without a name, and there are {string.Join(", ", Names.Order(StringComparer.Ordinal))}. " +
            $"Say which: [FromKeyedServices(\"{Names.Min(StringComparer.Ordinal)}\")] ILeaderElection, or ILeaderElectionFactory.Get."),
    };

    /// <summary>The elections, for the driver to tell.</summary>
    public IEnumerable<KeyValuePair<string, IElectionObserver>> Observers =>
        _elections.Select(election => KeyValuePair.Create(election.Key, (IElectionObserver)election.Value));

    /// <summary>All elections.</summary>
    public IReadOnlyCollection<LeaderElection> Elections => _elections.Values;

    /// <inheritdoc />
    public ILeaderElection Get(string name)
    {
        ArgumentNullException.ThrowIfNull(name);
        return _elections.GetValueOrDefault(name) ?? throw new ArgumentException(
            $"No election '{name}' is registered; registered are: {(Names.Count == 0 ? "none" : string.Join(", ", Names))}. " +
            $"Call AddElection(\"{name}\"), or add it to the configuration.",
            nameof(name));
    }

    /// <summary>Creates the leadership handlers, and makes the driver known. Call once, before the driver tells anything.</summary>
    public void Start(IMemberDriver driver)
    {
        var logger = _loggerFactory.CreateLogger<ElectionRegistry>();
        foreach (var advice in _settings.Advice)
        {
            logger.ConfigurationAdvice(advice);
        }

        _metrics.Started(Names);
        _driver.Attach(driver);

        // One queue serves all elections: there may be thousands.
        var reporter = StartPump(new LeadershipReporter(_metrics, _loggerFactory.CreateLogger<LeadershipReporter>()));
        foreach (var election in _elections.Values)
        {
            election.AddHandler(reporter);
        }

        foreach (var (_, type, election) in _registrations.Handlers)
        {
            var scope = _scopes.CreateAsyncScope();
            _handlerScopes.Add(scope);
            var handler = (ILeadershipHandler)scope.ServiceProvider.GetRequiredService(type);
            _elections[election].AddHandler(StartPump(handler));
        }
    }

    /// <summary>Ends what is left of the elections, after the driver has stopped.</summary>
    public async Task CompleteAsync(CancellationToken cancellationToken)
    {
        foreach (var election in _elections.Values)
        {
            election.Complete();
        }

        await Task.WhenAll(_pumps.Select(pump => pump.StopAsync(cancellationToken)));
        foreach (var scope in _handlerScopes)
        {
            await scope.DisposeAsync();
        }

        _handlerScopes.Clear();
    }

    private HandlerPump StartPump(ILeadershipHandler handler)
    {
        var pump = _factory.CreatePump(handler);
        _pumps.Enqueue(pump);
        return pump;
    }
}
