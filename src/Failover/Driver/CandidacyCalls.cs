using Failover.Elections;

namespace Failover.Driver;

/// <summary>
/// Passes the application's joins and leaves to the session, in order. Calls that arrive together are passed as one batch, and calls before
/// <see cref="Open"/> are kept until then. Thread-safe, except where noted.
/// </summary>
internal sealed class CandidacyCalls(DriverContext context)
{
    private readonly Lock _gate = new();

    /// <summary>The calls that wait for the cluster, by election. For the loop thread only.</summary>
    private readonly Dictionary<string, TaskCompletionSource<string?>> _waiting = [];
    private List<Change> _changes = [];
    private ElectionNotifier? _notifier;
    private bool _isClosed;

    private enum Kind
    {
        Join,
        Leave,
        Forget,
        Declare,
    }

    /// <summary>Joins an election, or waits again for an earlier join. Without a registration, the election is only observed.</summary>
    /// <returns>Why the coordinator rejected the registration, or null.</returns>
    public Task<string?> JoinAsync(string election, Registration? registration, IElectionObserver observer) =>
        Enqueue(new Change(Kind.Join, election, registration, observer));

    /// <summary>Leaves an election. Completes when this member does not lead it, and no leadership can begin.</summary>
    public Task LeaveAsync(string election) => Enqueue(new Change(Kind.Leave, election));

    /// <summary>Stops notifying the observer of an election that was left.</summary>
    public void Forget(string election) => Enqueue(new Change(Kind.Forget, election));

    /// <summary>Declares that the application has joined all elections of the group that it wants.</summary>
    public void Declare(string group) => Enqueue(new Change(Kind.Declare, group));

    /// <summary>Starts passing calls. Called only after a successful start, because a retried start has a new session.</summary>
    public void Open(ElectionNotifier notifier)
    {
        lock (_gate)
        {
            _notifier = notifier;
            _isClosed = !context.Inbox.Post(_ => Drain(notifier));
        }
    }

    /// <summary>Completes the calls that no longer need to wait. For the loop thread only.</summary>
    public void CompleteSettled()
    {
        foreach (var election in _waiting.Keys)
        {
            CompleteIfSettled(election);
        }
    }

    /// <summary>Handles the rejection of an election or a whole group. For the loop thread only.</summary>
    public void OnRejected(string name)
    {
        if (_waiting.ContainsKey(name))
        {
            CompleteIfSettled(name);
        }
        else if (name.EndsWith('*'))
        {
            CompleteSettled();
        }
    }

    /// <summary>Completes all calls, because the loop has ended. For the loop thread only.</summary>
    public void Close()
    {
        lock (_gate)
        {
            if (_notifier is not null)
            {
                _isClosed = true;
                foreach (var call in _changes.Select(change => change.Completion).Concat(_waiting.Values))
                {
                    call.TrySetResult(null);
                }
            }
        }
    }

    private Task<string?> Enqueue(Change change)
    {
        lock (_gate)
        {
            if (!_isClosed)
            {
                _changes.Add(change);
            }

            if (_notifier is not { } notifier || _isClosed || (_changes.Count == 1 && !context.Inbox.Post(_ => Drain(notifier))))
            {
                change.Completion.TrySetResult(null);
            }

            return change.Completion.Task;
        }
    }

    private void Drain(ElectionNotifier notifier)
    {
        List<Change> changes;
        lock (_gate)
        {
            (changes, _changes) = (_changes, []);
        }

        for (var (start, end) = (0, 1); start < changes.Count; end++)
        {
            if (end == changes.Count || changes[end].Kind != changes[start].Kind)
            {
                Apply(notifier, changes[start..end]);
                start = end;
            }
        }
    }

    private void Apply(ElectionNotifier notifier, List<Change> alike)
    {
        switch (alike[0].Kind)
        {
            case Kind.Join:
                alike.ForEach(change => notifier.Add(change.Name, change.Observer!));
                context.Session.Join(alike.Select(change => change.Registration).OfType<Registration>());
                alike.ForEach(Wait);
                break;
            case Kind.Leave:
                context.Session.Leave([.. alike.Select(change => change.Name)]);
                alike.ForEach(Wait);
                break;
            case Kind.Forget:
                alike.ForEach(change => notifier.Remove(change.Name));
                break;
            case Kind.Declare:
                alike.ForEach(change => context.Session.Declare(change.Name));
                break;
        }
    }

    /// <summary>An earlier call for the election has the same outcome, or has been overtaken by this one.</summary>
    private void Wait(Change change)
    {
        var call = change.Completion;
        if (call.Task.IsCompleted)
        {
            return;
        }

        if (_waiting.Remove(change.Name, out var earlier))
        {
            _ = FollowAsync(earlier, call.Task);
        }

        _waiting[change.Name] = call;
        CompleteIfSettled(change.Name);

        static async Task FollowAsync(TaskCompletionSource<string?> earlier, Task<string?> later) =>
            earlier.SetResult(await later.ConfigureAwait(false));
    }

    private void CompleteIfSettled(string election)
    {
        var rejection = context.Session.FindRejection(election);
        if ((rejection is not null || context.Session.IsSettled(election)) && _waiting.Remove(election, out var call))
        {
            call.SetResult(rejection);
        }
    }

    private sealed record Change(Kind Kind, string Name, Registration? Registration = null, IElectionObserver? Observer = null)
    {
        public TaskCompletionSource<string?> Completion { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
