using Failover.Elections;
using Failover.Operations;

namespace Failover.Driver;

/// <summary>
/// Passes the application's joins and leaves to the session, in order. Calls that arrive together are passed as one batch, and calls before
/// <see cref="Open"/> are kept until then. Thread-safe, except where noted.
/// </summary>
internal sealed class CandidacyCalls(DriverContext context)
{
    /// <summary>The loop handles its other inputs, such as confirmations of the lease, after this many calls.</summary>
    private const int MaxPerInput = 250;

    private readonly Lock _gate = new();

    /// <summary>The waiting calls. While there are any after <see cref="Open"/>, the inbox has an input that takes them.</summary>
    private Queue<Call> _calls = [];

    /// <summary>Null until <see cref="Open"/>.</summary>
    private ElectionNotifier? _notifier;

    /// <summary>Whether the loop has ended. From then on, the queue stays empty.</summary>
    private bool _isClosed;

    private enum Kind
    {
        Join,
        Leave,
        Forget,
        KeyList,
        CompleteKeyList,
        ReportKeySource,
    }

    /// <summary>The calls that wait for the cluster. For the loop thread only.</summary>
    public CandidacyWaiters Waiters { get; } = new(context);

    /// <summary>Joins an election, or waits again for an earlier join. Without a registration, the election is only observed.</summary>
    public Task<JoinResult> JoinAsync(string election, Registration? registration, IElectionObserver observer) =>
        Enqueue(new Call(Kind.Join, election, registration, observer));

    /// <summary>Leaves an election. Completes when this member does not lead it, and no leadership can begin.</summary>
    public Task LeaveAsync(string election) => Enqueue(new Call(Kind.Leave, election));

    /// <summary>Stops notifying the observer of an election that was left.</summary>
    public void Forget(string election) => Enqueue(new Call(Kind.Forget, election));

    /// <inheritdoc cref="Sessions.CandidacyReports.RecordKeyList" />
    public void RecordKeyList(string group, bool isComplete) => Enqueue(new Call(isComplete ? Kind.CompleteKeyList : Kind.KeyList, group));

    /// <summary>Replaces the problems that this member reports about a group's key source.</summary>
    public void ReportKeySource(string group, IReadOnlyList<KeySourceProblem> problems) =>
        Enqueue(new Call(Kind.ReportKeySource, group) { Problems = problems });

    /// <summary>Starts passing calls. Called only after a successful start, because a retried start has a new session.</summary>
    public void Open(ElectionNotifier notifier)
    {
        lock (_gate)
        {
            DropUndoneJoins();
            _notifier = notifier;
            Schedule(notifier);
        }
    }

    /// <summary>Completes all calls, because the loop has ended. For the loop thread only.</summary>
    public void Close()
    {
        lock (_gate)
        {
            if (_notifier is not null)
            {
                DiscardCalls();
                Waiters.Close();
            }
        }
    }

    private Task<JoinResult> Enqueue(Call call)
    {
        lock (_gate)
        {
            if (_isClosed)
            {
                return Task.FromResult(JoinResult.NotRecorded);
            }

            _calls.Enqueue(call);
            if (_notifier is null)
            {
                // The caller may be part of the host's startup, so it must not wait for the cluster.
                call.Completion.SetResult(JoinResult.NotRecorded);
            }
            else if (_calls.Count == 1)
            {
                Schedule(_notifier);
            }

            return call.Completion.Task;
        }
    }

    /// <summary>
    /// Drops each join that a later leave has undone. A leave before <see cref="Open"/> has already completed, so nothing would end a
    /// leadership that began between the two calls.
    /// </summary>
    private void DropUndoneJoins()
    {
        HashSet<string> leftLater = [];
        Stack<Call> kept = [];
        foreach (var call in _calls.Reverse())
        {
            if (call.Kind == Kind.Leave)
            {
                leftLater.Add(call.Name);
            }

            if (call.Kind != Kind.Join || !leftLater.Contains(call.Name))
            {
                kept.Push(call);
            }
        }

        _calls = new Queue<Call>(kept);
    }

    private void Schedule(ElectionNotifier notifier)
    {
        if (!context.Inbox.Post(now => PassOn(notifier, now)))
        {
            DiscardCalls();
        }
    }

    private void DiscardCalls()
    {
        _isClosed = true;
        while (_calls.TryDequeue(out var call))
        {
            call.Completion.TrySetResult(JoinResult.NotRecorded);
        }
    }

    private void PassOn(ElectionNotifier notifier, TimeSpan now)
    {
        foreach (var batch in TakeBatches(notifier))
        {
            Apply(notifier, batch, now);
        }
    }

    /// <summary>Takes the next calls, in batches of one kind.</summary>
    private List<List<Call>> TakeBatches(ElectionNotifier notifier)
    {
        List<List<Call>> batches = [];
        lock (_gate)
        {
            for (var taken = 0; taken < MaxPerInput && _calls.TryDequeue(out var call); taken++)
            {
                if (batches.Count == 0 || batches[^1][0].Kind != call.Kind)
                {
                    batches.Add([]);
                }

                batches[^1].Add(call);
            }

            if (_calls.Count > 0)
            {
                Schedule(notifier);
            }
        }

        return batches;
    }

    private void Apply(ElectionNotifier notifier, List<Call> batch, TimeSpan now)
    {
        switch (batch[0].Kind)
        {
            case Kind.Join:
                foreach (var call in batch)
                {
                    notifier.Add(call.Name, call.Observer!);
                }

                context.Session.Join(batch.Select(call => call.Registration).OfType<Registration>());
                AddWaiters(batch);
                break;
            case Kind.Leave:
                context.Session.Leave([.. batch.Select(call => call.Name)]);
                AddWaiters(batch);
                break;
            case Kind.Forget:
                foreach (var call in batch)
                {
                    notifier.Remove(call.Name);
                }

                break;
            case Kind.KeyList or Kind.CompleteKeyList:
                foreach (var call in batch)
                {
                    context.Session.RecordKeyList(call.Name, isComplete: call.Kind == Kind.CompleteKeyList, now);
                }

                break;
            case Kind.ReportKeySource:
                foreach (var call in batch)
                {
                    context.Session.SetKeySourceProblems(call.Name, call.Problems);
                }

                break;
        }
    }

    private void AddWaiters(List<Call> batch)
    {
        foreach (var call in batch)
        {
            Waiters.Add(call.Name, call.Completion);
        }
    }

    private sealed record Call(Kind Kind, string Name, Registration? Registration = null, IElectionObserver? Observer = null)
    {
        public IReadOnlyList<KeySourceProblem> Problems { get; init; } = [];

        public TaskCompletionSource<JoinResult> Completion { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
