using Failover.Configuration;
using Failover.Coordination.Members;
using Failover.Driver;
using Microsoft.Extensions.Hosting;

namespace Failover.Leaderships;

/// <summary>Tracks which elections of its groups the application has joined, and carries out each join and leave. Thread-safe.</summary>
/// <remarks>
/// A call takes effect under <see cref="_gate"/> before it waits, so concurrent calls act in the order in which they began.
/// </remarks>
internal sealed class ElectionGroups(
    ClusterSettings settings,
    DriverContext driver,
    ElectionRegistry registry,
    IHostApplicationLifetime? lifetime = null) : IElectionGroups
{
    private readonly Lock _gate = new();

    /// <summary>The latest candidacy of each election, by name. It may be leaving.</summary>
    private readonly Dictionary<string, JoinedElection> _latest = [];
    private int _joinedCount;
    private bool _isStopping;

    /// <summary>The token fires first, and may make the application dispose its candidacies before this member begins to stop.</summary>
    private bool IsStopping => _isStopping || lifetime?.ApplicationStopping.IsCancellationRequested == true;

    /// <inheritdoc />
    public async Task<ICandidacy> JoinAsync(string group, string key, CancellationToken cancellationToken = default)
    {
        var id = new ElectionKey(FindGroup(group), key);
        cancellationToken.ThrowIfCancellationRequested();
        (JoinedElection Candidacy, Task<string?> Rejection) join;
        lock (_gate)
        {
            CheckCanJoin(Find(id.Election) is null ? 1 : 0);
            join = Join(id);
        }

        await WaitAsync([join], [], cancellationToken).ConfigureAwait(false);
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
        var wanted = keys.Distinct().Take(MemberLimits.Elections + 1).Select(key => new ElectionKey(group, key)).ToHashSet();
        cancellationToken.ThrowIfCancellationRequested();
        (JoinedElection, Task<string?>)[] joins;
        Task[] leaves;
        lock (_gate)
        {
            JoinedElection[] known = [.. _latest.Values.Where(joined => joined.Key.Group == group)];
            CheckCanJoin(wanted.Count - known.Count(joined => joined.Left is null));
            leaves = [.. known.Where(joined => !wanted.Contains(joined.Key)).Select(LeaveAsync)];
            joins = [.. wanted.Select(Join)];
            if (driver.Settings.Groups.ContainsKey(group))
            {
                driver.Candidacies.Declare(group);
            }
        }

        await WaitAsync(joins, leaves, cancellationToken).ConfigureAwait(false);
    }

    /// <inheritdoc />
    public ICandidacy? Find(string group, string key) => Find(new ElectionKey(FindGroup(group), key).Election);

    /// <inheritdoc />
    public IReadOnlyList<ICandidacy> GetJoined(string group)
    {
        group = FindGroup(group);
        lock (_gate)
        {
            var joined = _latest.Values.Where(candidacy => candidacy.Key.Group == group && candidacy.Left is null);
            return [.. joined.OrderBy(candidacy => candidacy.Key.Key, StringComparer.Ordinal)];
        }
    }

    /// <summary>Begins to leave, unless the host is stopping. The task completes when the caller need not wait any longer.</summary>
    public Task LeaveAsync(JoinedElection joined)
    {
        lock (_gate)
        {
            if (joined.Left is null && !IsStopping)
            {
                _joinedCount--;
                joined.Left = RunLeaveAsync(joined);
            }

            return IsCalledBy(joined) ? Task.CompletedTask : joined.Left ?? Task.CompletedTask;
        }
    }

    /// <summary>A position that arrived after the leave would never be freed.</summary>
    public void ReportPosition(JoinedElection joined, long position)
    {
        lock (_gate)
        {
            if (joined.Left is null)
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

    /// <summary>A leader service that waited for its own end would deadlock.</summary>
    private static bool IsCalledBy(JoinedElection joined) => LeaderServiceRunner.CurrentLeadership?.Election == joined.Name;

    private JoinedElection? Find(string election)
    {
        lock (_gate)
        {
            return _latest.GetValueOrDefault(election) is { Left: null } joined ? joined : null;
        }
    }

    private string FindGroup(string group) => ElectionKey.NormalizeGroup(group) is var name && settings.Groups.ContainsKey(name)
        ? name
        : throw new ArgumentException(
            $"No election group '{group}' is registered. Registered groups: " +
            $"{(settings.Groups.Count == 0 ? "none" : string.Join(", ", settings.Groups.Keys))}. Call AddElectionGroup(\"{group}\").",
            nameof(group));

    private void CheckCanJoin(int additional)
    {
        if (IsStopping)
        {
            throw new OperationCanceledException("The host is stopping, so this member joins no more elections.");
        }

        if (additional > 0 && _joinedCount + additional > MemberLimits.Elections)
        {
            throw new FailoverException(
                $"A cluster can have at most {MemberLimits.Elections} elections, and this member would exceed that. " +
                "Leave the elections that are not needed, or hash the keys onto a partition set.");
        }
    }

    private (JoinedElection, Task<string?>) Join(ElectionKey key)
    {
        if (!_latest.TryGetValue(key.Election, out var joined) || joined.Left is not null)
        {
            _latest[key.Election] = joined = new JoinedElection(this, key, registry.Add(key)) { Turn = joined?.Left ?? Task.CompletedTask };
            _joinedCount++;
        }

        var rejection = RunJoinAsync(joined);
        return (joined, IsCalledBy(joined) ? Task.FromResult<string?>(null) : rejection);
    }

    private async Task<string?> RunJoinAsync(JoinedElection joined)
    {
        await joined.Turn.ConfigureAwait(false);
        Task<string?> join;
        lock (_gate)
        {
            if (joined.Left is not null)
            {
                return null;
            }

            var template = driver.Settings.Groups.GetValueOrDefault(joined.Key.Group);
            var registration = template is null ? null : template with { Election = joined.Name };
            join = driver.Candidacies.JoinAsync(joined.Name, registration, joined.Election);
        }

        return await join.ConfigureAwait(false);
    }

    private async Task RunLeaveAsync(JoinedElection joined)
    {
        await joined.Turn.ConfigureAwait(false);

        // Yields, so that the rest never runs before the caller has marked the candidacy as leaving.
        await driver.Candidacies.LeaveAsync(joined.Name).ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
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

    /// <summary>Waits for joins and leaves, and undoes the joins that the coordinator rejects.</summary>
    private async Task WaitAsync(
        (JoinedElection Candidacy, Task<string?> Rejection)[] joins, Task[] leaves, CancellationToken cancellationToken)
    {
        var reasons = await Task.WhenAll(joins.Select(join => join.Rejection)).WaitAsync(cancellationToken).ConfigureAwait(false);
        var rejected = joins.Zip(reasons, (join, reason) => (join.Candidacy, Reason: reason))
            .Where(join => join.Reason is not null).ToArray();
        await Task.WhenAll([.. leaves, .. rejected.Select(join => LeaveAsync(join.Candidacy))])
            .WaitAsync(cancellationToken).ConfigureAwait(false);
        if (rejected is [var first, .. var others])
        {
            throw new FailoverException(
                $"This member cannot join {first.Candidacy.Name}{(others is [] ? "" : $" and {others.Length} more")}: {first.Reason}.");
        }
    }
}
