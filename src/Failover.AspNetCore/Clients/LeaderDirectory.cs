using System.Collections.Concurrent;
using Failover.Shared;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Failover.AspNetCore.Clients;

/// <summary>Tracks the leaders of the elections that one client sends requests to. Thread-safe.</summary>
/// <remarks>
/// An election that this host registered is watched directly. All others share one watch of the cluster status.
/// </remarks>
internal sealed class LeaderDirectory(IServiceProvider services, LeaderRoutingOptions options) : IDisposable
{
    private readonly Lock _gate = new();
    private readonly CancellationTokenSource _disposed = new();
    private readonly ConcurrentDictionary<string, LeaderTracker> _trackers = new(ElectionNames.Comparer);
    private readonly IFailoverCluster? _cluster = services.GetService<IFailoverCluster>();
    private readonly IFailoverOperations? _operations = services.GetService<IFailoverOperations>();

    /// <summary>
    /// The names of all elections and groups, in any case up to the key. Built only if a name is not found as given, because it reads every
    /// election. Null until this member's first session.
    /// </summary>
    private volatile Lazy<HashSet<string>>? _names;
    private bool _watchesStatus;

    public TimeProvider Time { get; } = services.GetService<TimeProvider>() ?? TimeProvider.System;

    public ILogger Logger { get; } = new GuardedLogger(services.GetRequiredService<ILoggerFactory>(), "Failover.AspNetCore");

    /// <inheritdoc cref="IFailoverOperations.Outage"/>
    public string? Outage => _operations?.Outage;

    /// <summary>Returns the tracker of an election, or of the key's election in a set or group; null if that does not exist yet.</summary>
    public LeaderTracker? Find(string name, string? key) => (_cluster?.FindPartitionSet(name), key) switch
    {
        (null, null) => Track(name),
        (null, _) => _cluster is null ? throw NotAMember(name) : FindInGroup(name, key),
        (_, null) => throw new InvalidOperationException(
            $"'{name}' is a partition set, so each request needs a key. Call RouteToLeader(\"{name}\", request => key)."),
        var (set, _) => Track(set.GetPartition(key).Election),
    };

    /// <summary>Explains why no leader is known.</summary>
    public string DescribeVacancy(string name, LeaderView? view)
    {
        if (Outage is { } outage)
        {
            return $"the leader is unknown: {outage}";
        }

        if (view is null)
        {
            return $"the cluster has no partition set '{name}', and no election for this key in a group of that name; " +
                "check the name, and that a member runs the set's service or has joined the key";
        }

        return view.Term == 0
            ? "the election has never had a leader; check its name, its candidates and its promotion policy"
            : "the election has no leader";
    }

    /// <inheritdoc/>
    public void Dispose() => _disposed.Cancel();

    private static InvalidOperationException NotAMember(string name) =>
        new($"RouteToLeader(\"{name}\") requires this host to be a member of the cluster. Call AddFailover.");

    private LeaderTracker? FindInGroup(string group, string key)
    {
        lock (_gate)
        {
            WatchStatus(group);

            // The name may be that of a partition set that does not exist yet, which accepts keys that a group would reject.
            var isGroup = FindStatus($"{group}{NameSyntax.GroupSeparator}{key}") is not null
                || _names?.Value.Contains(NameSyntax.AllOf(group)) == true;
            if (!isGroup)
            {
                return null;
            }

            var election = new ElectionKey(group, key).Election;
            return FindStatus(election) is null ? null : Track(election);
        }
    }

    private LeaderTracker Track(string election)
    {
        if (_trackers.TryGetValue(election, out var tracker))
        {
            return tracker;
        }

        lock (_gate)
        {
            return _trackers.GetOrAdd(election, CreateTracker);
        }
    }

    private LeaderTracker CreateTracker(string name)
    {
        // An election of a group is never watched directly, because this host may leave it.
        if (NameSyntax.GroupOf(name) is null && FindRegistered(name) is { } election)
        {
            var tracker = new LeaderTracker(() => election.Current, GraceOf, Time);
            Start(() => tracker.WatchAsync(election, _disposed.Token));
            return tracker;
        }

        WatchStatus(name);
        var spelling = FindStatus(name)?.Name ?? name;
        return new LeaderTracker(() => ReadStatus(spelling), GraceOf, Time);
    }

    private void WatchStatus(string name)
    {
        if (!_watchesStatus)
        {
            var operations = _operations ?? throw NotAMember(name);
            _watchesStatus = true;
            Update(operations.Status);
            Start(async () =>
            {
                await foreach (var status in operations.WatchAsync(_disposed.Token).ConfigureAwait(false))
                {
                    Update(status);
                }
            });
        }
    }

    private ILeaderElection? FindRegistered(string name)
    {
        try
        {
            return services.GetKeyedService<ILeaderElection>(name) ?? services.GetService<ILeaderElectionFactory>()?.Get(name);
        }
        catch (ArgumentException)
        {
            return null;
        }
    }

    private ElectionStatus? FindStatus(string name)
    {
        if (_names is not { } names)
        {
            return null;
        }

        if (_operations!.FindElection(name) is { } status)
        {
            return status;
        }

        return names.Value.TryGetValue(name, out var actual) ? _operations.FindElection(actual) : null;
    }

    private ElectionSnapshot ReadStatus(string name) => FindStatus(name) is { } status
        ? new ElectionSnapshot { Election = name, Term = status.Term, Leader = status.Leader, Cause = status.Cause }
        : new ElectionSnapshot { Election = name, Term = 0 };

    private void Update(ClusterStatus status)
    {
        // Until its first session, a member replays old log entries, whose leaders are long gone.
        if (!status.HasSession && _names is null)
        {
            return;
        }

        _names = new(() => status.Elections.Select(election => election.Name)
            .Concat(status.Elections.Select(election => election.Group).OfType<string>().Select(NameSyntax.AllOf))
            .ToHashSet(ElectionNames.Comparer));
        foreach (var (name, tracker) in _trackers)
        {
            tracker.Refresh();
            if (NameSyntax.GroupOf(name) is not null && FindStatus(name) is null)
            {
                _trackers.TryRemove(name, out _);
            }
        }
    }

    /// <summary>A leader that released its leadership is running and will respond. One that lost its session may be frozen.</summary>
    private TimeSpan GraceOf(LeaderInfo leader, VacancyCause cause) => cause switch
    {
        VacancyCause.HandedOver or VacancyCause.Resigned or VacancyCause.Goodbye or VacancyCause.Unhealthy or VacancyCause.ServiceFailed =>
            options.HandoverGrace,
        VacancyCause.Operator when HasSession(leader) => options.HandoverGrace,
        _ => TimeSpan.Zero,
    };

    private bool HasSession(LeaderInfo leader) => _operations?.Status.Members.Any(
        member => member.Name == leader.Member && member.Session?.Incarnation == leader.Incarnation) == true;

    /// <summary>The watch outlives the request that starts it, so it must not keep that request's context.</summary>
    private void Start(Func<Task> watch)
    {
        using var flow = ExecutionContext.SuppressFlow();
        Task.Run(watch, _disposed.Token).Discard(Logger);
    }
}
