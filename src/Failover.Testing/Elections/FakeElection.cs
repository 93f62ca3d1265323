using System.Runtime.CompilerServices;
using System.Threading.Channels;

namespace Failover.Testing;

/// <summary>
/// An election that the test controls directly, without a cluster. Use it to test code that depends on leadership, and use
/// <see cref="TestCluster"/> to test failover. Thread-safe.
/// </summary>
/// <remarks>
/// To test the service of a partition, pass <c>new PartitionSet("orders", 16)[3]</c> to its constructor. For the service of a group, pass
/// <c>new ElectionKey("tenant", "acme")</c> both to its constructor and to <see cref="ForKey"/>.
/// </remarks>
/// <example>
/// <code>
/// using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(1));
/// var election = new FakeElection("orders");
/// var running = election.RunAsync(new Dispatcher(orders));   // waits for leadership
/// election.Grant();
/// await election.WaitForProgressAsync(timeout.Token);        // the service has called ReportProgress
/// Assert.True(orders.Dispatched > 0);
/// election.Revoke();                                         // its token is cancelled
/// await running;
/// </code>
/// </example>
public sealed class FakeElection : ILeaderElection
{
    private static readonly IReadOnlyDictionary<string, string> NoLabels = new Dictionary<string, string>();

    private readonly Lock _lock = new();
    private readonly string _member;
    private readonly List<ChannelWriter<ElectionSnapshot>> _watchers = [];
    private FakeLeadership? _leadership;
    private TaskCompletionSource<Leadership> _granted = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private TaskCompletionSource _progress = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Creates an election that has no leader.</summary>
    /// <param name="name">The election's name.</param>
    /// <param name="member">The name of the local member.</param>
    public FakeElection(string name, string member = "n1")
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(name);
        ArgumentException.ThrowIfNullOrWhiteSpace(member);
        Name = name;
        _member = member;
        Current = new ElectionSnapshot { Election = name, Term = 0 };
    }

    /// <inheritdoc />
    public string Name { get; }

    /// <summary>Creates an election of a group that has no leader. Its leaderships and snapshots carry the key.</summary>
    /// <param name="key">The group and the key.</param>
    /// <param name="member">The name of the local member.</param>
    public static FakeElection ForKey(ElectionKey key, string member = "n1")
    {
        ArgumentNullException.ThrowIfNull(key);
        var election = new FakeElection(key.Election, member);
        election.Current = election.Current with { Key = key };
        return election;
    }

    /// <inheritdoc />
    public ElectionSnapshot Current { get; private set; }

    /// <inheritdoc />
    public Leadership? Leadership => _leadership is { IsHeld: true } held ? held : null;

    /// <inheritdoc />
    public bool IsLeader => Leadership is not null;

    /// <summary>The last value passed to <see cref="ReportPosition"/>.</summary>
    public long Position { get; private set; }

    /// <summary>Makes this member the leader in the next term.</summary>
    public Leadership Grant()
    {
        lock (_lock)
        {
            End(VacancyCause.Resigned);
            if (_progress.Task.IsCompleted)
            {
                _progress = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            }

            var leadership = new FakeLeadership(this, Current.Term + 1, Current.Key, _progress);
            _leadership = leadership;
            Publish(Current with { Term = leadership.Term, Leader = new LeaderInfo(_member, 1, null, NoLabels), IsSelf = true });
            _granted.SetResult(leadership);
            return leadership;
        }
    }

    /// <summary>Ends the current leadership, whichever member holds it, and leaves the election without a leader.</summary>
    /// <param name="cause">The cause of the vacancy.</param>
    public void Revoke(VacancyCause cause = VacancyCause.Operator)
    {
        lock (_lock)
        {
            End(cause);
        }
    }

    /// <summary>
    /// Expires this member's lease silently, as happens in a paused process. <see cref="Leadership.IsHeld"/> becomes false, but the token
    /// is not cancelled until you call <see cref="Revoke"/>.
    /// </summary>
    public void Lapse()
    {
        lock (_lock)
        {
            _leadership?.Expire();
            ResetGrant();
        }
    }

    /// <summary>Makes another member the leader in the next term.</summary>
    /// <param name="member">The new leader's name.</param>
    /// <param name="address">The address that it advertises to applications, or null.</param>
    public void ElectOther(string member, string? address = null)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(member);
        lock (_lock)
        {
            End(VacancyCause.HandedOver);
            Publish(Current with { Term = Current.Term + 1, Leader = new LeaderInfo(member, 1, address, NoLabels), IsSelf = false });
        }
    }

    /// <summary>
    /// Runs a leader service for one term, as a host does. The service starts when this member becomes the leader and is cancelled when the
    /// leadership ends.
    /// </summary>
    /// <param name="service">The service.</param>
    public async Task RunAsync(LeaderService service)
    {
        ArgumentNullException.ThrowIfNull(service);
        var leadership = await WaitForLeadershipAsync().ConfigureAwait(false);
        try
        {
            await service.ExecuteAsync(leadership, leadership.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (leadership.Token.IsCancellationRequested)
        {
            // The service stopped in response to the cancellation.
        }
    }

    /// <summary>
    /// Waits until the leader calls <see cref="Leadership.ReportProgress"/>. Completes at once if it has done so since the last
    /// <see cref="Grant"/>. A report from a leadership that is no longer held does not count.
    /// </summary>
    /// <param name="cancellationToken">Cancels the wait. Give it a timeout, because a service that fails or hangs never reports.</param>
    /// <exception cref="OperationCanceledException">The token was cancelled before a report.</exception>
    public Task WaitForProgressAsync(CancellationToken cancellationToken = default)
    {
        lock (_lock)
        {
            return _progress.Task.WaitAsync(cancellationToken);
        }
    }

    /// <inheritdoc />
    public Task<Leadership> WaitForLeadershipAsync(CancellationToken cancellationToken = default)
    {
        lock (_lock)
        {
            return Leadership is { } held ? Task.FromResult(held) : _granted.Task.WaitAsync(cancellationToken);
        }
    }

    /// <inheritdoc />
    public async IAsyncEnumerable<ElectionSnapshot> WatchAsync([EnumeratorCancellation] CancellationToken cancellationToken = default)
    {
        var changes = Channel.CreateUnbounded<ElectionSnapshot>();
        lock (_lock)
        {
            changes.Writer.TryWrite(Current);
            _watchers.Add(changes.Writer);
        }

        try
        {
            await foreach (var snapshot in changes.Reader.ReadAllAsync(cancellationToken).ConfigureAwait(false))
            {
                yield return snapshot;
            }
        }
        finally
        {
            lock (_lock)
            {
                _watchers.Remove(changes.Writer);
            }
        }
    }

    /// <inheritdoc />
    public Task ResignAsync(string? reason = null, CancellationToken cancellationToken = default)
    {
        lock (_lock)
        {
            ThrowUnlessLeader();
            End(VacancyCause.Resigned);
        }

        return Task.CompletedTask;
    }

    /// <inheritdoc />
    public void ReportPosition(long position) => Position = position;

    /// <inheritdoc />
    public Task<ElectionSnapshot> HandOverAsync(string? target = null, CancellationToken cancellationToken = default)
    {
        lock (_lock)
        {
            ElectOther(target ?? "n2");
            return Task.FromResult(Current);
        }
    }

    /// <inheritdoc />
    public Task<Leadership> ConfirmAsync(CancellationToken cancellationToken = default)
    {
        lock (_lock)
        {
            return Task.FromResult<Leadership>(ThrowUnlessLeader());
        }
    }

    private FakeLeadership ThrowUnlessLeader() =>
        _leadership is { IsHeld: true } held ? held : throw new LeadershipLostException(Name, Current.Term);

    private void End(VacancyCause cause)
    {
        if (_leadership is { } ended)
        {
            _leadership = null;
            ResetGrant();
            ended.End();
        }

        if (!Current.IsVacant)
        {
            Publish(Current with { Leader = null, IsSelf = false, Cause = cause });
        }
    }

    /// <summary>Makes later callers wait for the next leadership.</summary>
    private void ResetGrant()
    {
        if (_granted.Task.IsCompleted)
        {
            _granted = new TaskCompletionSource<Leadership>(TaskCreationOptions.RunContinuationsAsynchronously);
        }
    }

    private void Publish(ElectionSnapshot snapshot)
    {
        Current = snapshot;
        foreach (var watcher in _watchers)
        {
            watcher.TryWrite(snapshot);
        }
    }
}
