using System.Collections.Concurrent;
using Failover.Raft;

namespace Failover.Tests;

internal sealed class RecordingObserver : IReplicatedLogObserver
{
    private readonly Lock _lock = new();
    private readonly List<string> _events = [];

    public Signal Changed { get; } = new();

    /// <summary>The name of the property or method that throws, if any.</summary>
    public string? Throwing { get; set; }

    public TimeSpan? BusySince
    {
        get => Throwing == nameof(BusySince) ? throw new InvalidOperationException(Throwing) : field;
        set;
    }

    /// <summary>When a thread pool probe that never runs was queued, or null for no probe.</summary>
    public TimeSpan? StarvedSince { get; set; }

    /// <summary>How often the thread pool was probed.</summary>
    public int Probes { get; private set; }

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

    public TimeSpan? ProbeThreadPool()
    {
        Probes++;
        return StarvedSince;
    }

    public void OnBecameCoordinator(long raftTerm) => Record($"became {raftTerm}", () => LeadsIn = raftTerm);

    public void OnCeasedCoordinator(long raftTerm) => Record($"ceased {raftTerm}", () => LeadsIn = null);

    public void OnCoordinatorChanged(string? member) => Record(
        $"coordinator {member ?? "-"}",
        () => Coordinator = Throwing == nameof(OnCoordinatorChanged) ? throw new InvalidOperationException(Throwing) : member);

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
