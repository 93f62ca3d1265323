using System.Collections.Concurrent;
using Failover.Raft;

namespace Failover.Tests;

internal sealed class RecordingObserver : IReplicatedLogObserver
{
    private readonly Lock _lock = new();
    private readonly List<string> _events = [];

    public Signal Changed { get; } = new();

    public TimeSpan? BusySince { get; set; }

    public long? LeadsIn { get; private set; }

    public string? Coordinator { get; private set; }

    public Exception? Failure { get; private set; }

    public string[] Events
    {
        get
        {
            lock (_lock)
            {
                return [.. _events];
            }
        }
    }

    public void OnBecameCoordinator(long raftTerm) => Record($"became {raftTerm}", () => LeadsIn = raftTerm);

    public void OnCeasedCoordinator(long raftTerm) => Record($"ceased {raftTerm}", () => LeadsIn = null);

    public void OnCoordinatorChanged(string? member) => Record($"coordinator {member ?? "-"}", () => Coordinator = member);

    /// <summary>The members whose Raft terms were rejected.</summary>
    public ConcurrentQueue<string> RejectedTerms { get; } = [];

    public void OnRaftTermRefused(string member)
    {
        RejectedTerms.Enqueue(member);
        Changed.Raise();
    }

    public void OnFailed(Exception error) => Record($"failed {error.Message}", () => Failure = error);

    private void Record(string what, Action change)
    {
        lock (_lock)
        {
            _events.Add(what);
            change();
        }

        Changed.Raise();
    }
}
