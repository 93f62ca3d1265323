using System.Collections.Concurrent;
using Failover.Configuration;
using Failover.Coordination.Members;
using Failover.Diagnostics;
using Failover.Driver;
using Failover.Leases;
using Failover.Shared;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Failover.Leaderships;

/// <summary>Tracks which elections of its groups the application has joined, and carries out each join and leave. Thread-safe.</summary>
/// <remarks>
/// A call takes effect under <see cref="_gate"/> before it waits, so concurrent calls act in the order in which they began.
/// </remarks>
internal sealed class ElectionGroups(
    ClusterSettings settings,
    FailoverRegistrations registrations,
    DriverContext driver,
    ElectionRegistry registry,
    [FromKeyedServices(FailoverClock.Key)] TimeProvider timeProvider,
    GuardedLoggerFactory loggers,
    IHostApplicationLifetime? lifetime = null) : IElectionGroups
{
    private const int ManyKeys = 1_000;

    private readonly ILogger _logger = loggers.CreateLogger(LogCategories.ElectionGroups);
    private readonly Lock _gate = new();

    /// <summary>The latest candidacy of each election, by name. It may be leaving.</summary>
    private readonly Dictionary<string, JoinedElection> _latest = [];

    /// <summary>The groups whose key source has been read. It needs no lock, so that a health check never waits for a long list.</summary>
    private readonly ConcurrentDictionary<string, bool> _readGroups = [];

    /// <summary>The number of candidacies in <see cref="_latest"/> that have not begun to leave.</summary>
    private int _joinedCount;

    private bool _isStopping;

    /// <summary>
    /// Whether the host is stopping. <c>ApplicationStopping</c> fires before <see cref="Stop"/> is called, and may make the application
    /// dispose its candidacies.
    /// </summary>
    private bool IsStopping => _isStopping || lifetime?.ApplicationStopping.IsCancellationRequested == true;

    /// <inheritdoc />
    public async Task<ICandidacy> JoinAsync(string group, string key, CancellationToken cancellationToken = default)
    {
        var id = new ElectionKey(FindGroup(group), key);
        cancellationToken.ThrowIfCancellationRequested();
        bool isNew;
        PendingJoin join;
        lock (_gate)
        {
            isNew = Find(id.Election) is null;
            CheckCanJoin(isNew ? 1 : 0);
            join = Join(id, isFromKeyList: false);
        }

        try
        {
            await WaitForJoinsAsync(id.Group, [join], cancellationToken).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (isNew && join.Candidacy.LeaveTask is null && !IsStopping)
        {
            _logger.CancelledJoinRemains(id.Election);
            throw;
        }

        return join.Candidacy;
    }

    /// <inheritdoc />
    public Task LeaveAsync(string group, string key, CancellationToken cancellationToken = default)
    {
        var election = new ElectionKey(FindGroup(group), key).Election;
        lock (_gate)
        {
            return _latest.TryGetValue(election, out var joined) ? LeaveAsync(joined).WaitAsync(cancellationToken) : Task.CompletedTask;
        }
    }

    /// <inheritdoc />
    public async Task SetAsync(string group, IEnumerable<string> keys, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(keys);
        group = FindGroup(group);
        var wanted = ReadKeys(group, keys, cancellationToken);
        PendingJoin[] repeated = [];
        KeyChanges changes = default;
        ChangeKeys(wanted.Count, () =>
        {
            // Wait again for the earlier joins that were not recorded. Skip those that wait for a previous leave, because its leader
            // service may never stop.
            ElectionKey[] unrecorded =
                [.. wanted.Where(key => Find(key.Election) is { PreviousLeave.IsCompleted: true, IsRecorded: false })];
            changes = Set(group, wanted, isComplete: false);
            repeated = [.. unrecorded.Select(key => Join(key, isFromKeyList: true))];
        });

        var previousLeaves = changes.Joins.Select(join => join.Candidacy.PreviousLeave);
        await WaitForLeavesAsync(group, changes.Leaves.Concat(previousLeaves), cancellationToken).ConfigureAwait(false);
        var sent = changes.Joins.Where(join => join.Candidacy.PreviousLeave.IsCompleted);
        await WaitForJoinsAsync(group, [.. repeated, .. sent], cancellationToken).ConfigureAwait(false);
    }

    /// <summary>
    /// Applies a successful read of a key source, without waiting for the cluster or a service. A join that the coordinator rejects is
    /// reported like one that was made without a session, and is not undone.
    /// </summary>
    /// <param name="group">The name of a registered group, in lower case.</param>
    /// <param name="keys">The valid keys of the read.</param>
    /// <param name="isComplete">Whether these are the keys of the whole group, and not only those of this member.</param>
    /// <exception cref="FailoverException">The keys exceed the limit of elections. Nothing has changed.</exception>
    public void ApplyKeys(string group, IReadOnlySet<ElectionKey> keys, bool isComplete)
    {
        ChangeKeys(keys.Count, () =>
        {
            if (!IsStopping)
            {
                Set(group, keys, isComplete);
            }
        });
        _readGroups[group] = true;
    }

    /// <inheritdoc />
    public IReadOnlyList<string> GetUnreadGroups() =>
        [.. registrations.KeySources.Keys.Where(group => !_readGroups.ContainsKey(group)).Order(StringComparer.Ordinal)];

    /// <inheritdoc />
    public ICandidacy? Find(string group, string key) => Find(new ElectionKey(FindGroup(group), key).Election);

    /// <inheritdoc />
    public IReadOnlyList<ICandidacy> GetJoined(string group)
    {
        group = FindGroup(group);
        lock (_gate)
        {
            var joined = _latest.Values.Where(candidacy => candidacy.Key.Group == group && candidacy.LeaveTask is null);
            return [.. joined.OrderBy(candidacy => candidacy.Key.Key, StringComparer.Ordinal)];
        }
    }

    /// <summary>Begins to leave, unless the host is stopping. The task completes when the caller need not wait any longer.</summary>
    public Task LeaveAsync(JoinedElection joined)
    {
        lock (_gate)
        {
            if (joined.LeaveTask is null && !IsStopping)
            {
                _joinedCount--;
                joined.LeaveTask = RunLeaveAsync(joined);
            }

            return IsCalledByServiceOf(joined) ? Task.CompletedTask : joined.LeaveTask ?? Task.CompletedTask;
        }
    }

    /// <summary>Reports a candidate's position unless its leave has begun, because only that leave frees the position.</summary>
    public void ReportPosition(JoinedElection joined, long position)
    {
        lock (_gate)
        {
            if (joined.LeaveTask is null && IsCandidateOf(joined.Key.Group))
            {
                joined.Election.ReportPosition(position);
            }
        }
    }

    /// <summary>Rejects further joins and ignores further leaves, because a shutdown must not make elections disappear.</summary>
    public void Stop()
    {
        lock (_gate)
        {
            _isStopping = true;
        }
    }

    /// <summary>Whether the caller is a leader service of this election, which would deadlock if it waited for its own end.</summary>
    private static bool IsCalledByServiceOf(JoinedElection joined) => LeaderServiceRunner.CurrentLeadership?.Election == joined.Name;

    private bool IsCandidateOf(string group) => driver.Settings.Groups.ContainsKey(group);

    private JoinedElection? Find(string election)
    {
        lock (_gate)
        {
            return _latest.GetValueOrDefault(election) is { LeaveTask: null } joined ? joined : null;
        }
    }

    /// <summary>Stops after one key too many, so that an endless sequence cannot exhaust the memory.</summary>
    private static HashSet<ElectionKey> ReadKeys(string group, IEnumerable<string> keys, CancellationToken cancellationToken)
    {
        HashSet<ElectionKey> read = [];
        foreach (var key in keys)
        {
            read.Add(new ElectionKey(group, key));
            if (read.Count > MemberLimits.Elections || cancellationToken.IsCancellationRequested)
            {
                break;
            }
        }

        cancellationToken.ThrowIfCancellationRequested();
        return read;
    }

    private string FindGroup(string group)
    {
        var name = ElectionKey.NormalizeGroup(group);
        return settings.Groups.ContainsKey(name)
            ? name
            : throw new ArgumentException(GroupAdvice.Unknown(group, [.. settings.Groups.Keys]), nameof(group));
    }

    private void CheckCanJoin(int additional)
    {
        if (IsStopping)
        {
            throw new OperationCanceledException(
                "The host is stopping, so this member joins no more elections.", lifetime?.ApplicationStopping ?? CancellationToken.None);
        }

        if (additional > 0 && _joinedCount + additional > MemberLimits.Elections)
        {
            throw new FailoverException(
                $"A cluster can have at most {MemberLimits.Elections} elections, and this member would exceed that. " +
                "Leave the elections that are not needed, or hash the keys onto a partition set.");
        }
    }

    /// <summary>
    /// Runs a change under the lock. A large one would occupy one of the few threads of the pool that log entries need, so it gets a
    /// dedicated thread. The caller still waits for it, and the pool replaces a thread that waits for a task.
    /// </summary>
    private void ChangeKeys(int wantedCount, Action change)
    {
        if (Math.Max(wantedCount, Volatile.Read(ref _joinedCount)) <= ManyKeys)
        {
            Run();
            return;
        }

        Task.Factory.StartNew(Run, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default).GetAwaiter().GetResult();

        void Run()
        {
            lock (_gate)
            {
                change();
            }
        }
    }

    /// <summary>Begins the joins and leaves that make this member's keys equal to the wanted ones. Call it under the lock.</summary>
    private KeyChanges Set(string group, IReadOnlySet<ElectionKey> wanted, bool isComplete)
    {
        JoinedElection[] current = [.. _latest.Values.Where(joined => joined.Key.Group == group && joined.LeaveTask is null)];
        CheckCanJoin(wanted.Count - current.Length);
        Task[] leaves = [.. current.Where(joined => !wanted.Contains(joined.Key)).Select(LeaveAsync)];
        PendingJoin[] joins = [.. wanted.Where(key => Find(key.Election) is null).Select(key => Join(key, isFromKeyList: true))];
        if (IsCandidateOf(group))
        {
            driver.Candidacies.RecordKeyList(group, isComplete);
        }

        return new KeyChanges(joins, leaves);
    }

    /// <summary>Begins a join, or repeats the wait for a key that is already joined. Call it under the lock.</summary>
    private PendingJoin Join(ElectionKey key, bool isFromKeyList)
    {
        if (!_latest.TryGetValue(key.Election, out var joined) || joined.LeaveTask is not null)
        {
            var previousLeave = joined?.LeaveTask ?? Task.CompletedTask;
            joined = new JoinedElection(this, key, registry.Add(key)) { PreviousLeave = previousLeave, IsFromKeyList = isFromKeyList };
            _latest[key.Election] = joined;
            joined.Election.Candidacy = joined;
            _joinedCount++;
        }

        var result = RunJoinAsync(joined);
        return new PendingJoin(joined, IsCalledByServiceOf(joined) ? Task.FromResult(JoinResult.NotRecorded) : result);
    }

    private async Task<JoinResult> RunJoinAsync(JoinedElection joined)
    {
        await joined.PreviousLeave.ConfigureAwait(false);
        Task<JoinResult> join;
        lock (_gate)
        {
            if (joined.LeaveTask is not null)
            {
                return JoinResult.NotRecorded;
            }

            // A member that is not a candidate of the group has no registration, and only observes the election.
            var template = driver.Settings.Groups.GetValueOrDefault(joined.Key.Group);
            var registration = template is null ? null : template with { Election = joined.Name, IsFromKeyList = joined.IsFromKeyList };
            join = driver.Candidacies.JoinAsync(joined.Name, registration, joined.Election);
        }

        var result = await join.ConfigureAwait(false);
        joined.IsRecorded = result.Outcome == JoinOutcome.Recorded;
        return result;
    }

    private async Task RunLeaveAsync(JoinedElection joined)
    {
        await joined.PreviousLeave.ConfigureAwait(false);

        // An observer has nothing to withdraw, and its leave would retire a key whose candidates are down.
        var withdrawal = IsCandidateOf(joined.Key.Group) ? driver.Candidacies.LeaveAsync(joined.Name) : Task.CompletedTask;

        // Yields, so that the rest never runs before the caller has marked the candidacy as leaving.
        await withdrawal.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        await joined.Election.CompleteAfterLeaving().ConfigureAwait(false);
        driver.Candidacies.Forget(joined.Name);
        registry.Remove(joined.Election);
        lock (_gate)
        {
            if (_latest.GetValueOrDefault(joined.Name) == joined)
            {
                _latest.Remove(joined.Name);
            }
        }
    }

    /// <summary>Waits for leaves, but at most for the group's StopTimeout.</summary>
    private async Task WaitForLeavesAsync(string group, IEnumerable<Task> leaves, CancellationToken cancellationToken)
    {
        try
        {
            await Task.WhenAll(leaves).WaitAsync(settings.Groups[group].StopTimeout, timeProvider, cancellationToken).ConfigureAwait(false);
        }
        catch (TimeoutException)
        {
            // The leaves continue, and a service that does not stop is reported by its runner.
        }
    }

    /// <summary>Waits for joins, and undoes those that the coordinator rejects.</summary>
    private async Task WaitForJoinsAsync(string group, PendingJoin[] joins, CancellationToken cancellationToken)
    {
        var results = await Task.WhenAll(joins.Select(join => join.Result)).WaitAsync(cancellationToken).ConfigureAwait(false);
        var rejected = joins.Zip(results, (join, result) => (join.Candidacy, result.Outcome, result.Reason))
            .Where(join => join.Outcome == JoinOutcome.Rejected)
            .ToArray();
        if (rejected is [var first, .. var others])
        {
            await WaitForLeavesAsync(group, rejected.Select(join => LeaveAsync(join.Candidacy)), cancellationToken).ConfigureAwait(false);
            var name = ElectionNames.Display(first.Candidacy.Name);
            throw new FailoverException(
                $"This member cannot join {name}{(others is [] ? "" : $" and {others.Length} more")}: {first.Reason}.");
        }
    }

    private readonly record struct PendingJoin(JoinedElection Candidacy, Task<JoinResult> Result);

    /// <summary>The joins and leaves that one call has begun.</summary>
    private readonly record struct KeyChanges(PendingJoin[] Joins, Task[] Leaves);
}
