namespace Failover.Simulation.Model;

/// <summary>The process that a modelled Raft node runs in and notifies.</summary>
internal interface IRaftProcess
{
    bool IsAlive { get; }

    bool IsPaused { get; }

    /// <summary>Whether the voter set has ended, so that later entries of this log are ignored.</summary>
    bool HasEnded => false;

    /// <summary>The delay before committed entries are applied, in microseconds.</summary>
    long ApplyLag { get; }

    /// <summary>Runs an action at once, or when the process resumes.</summary>
    void Run(Action action);

    /// <summary>Runs an action at once, or when the thread pool is no longer starved.</summary>
    void RunOnThreadPool(Action action) => action();

    /// <summary>Whether this Raft leader has needed its starved thread pool for too long.</summary>
    bool MustResign() => false;

    /// <summary>This member leads in that Raft term, and has applied all earlier entries.</summary>
    void BecameCoordinator(long raftTerm);

    void CeasedCoordinator();

    /// <summary>Reports the known Raft leader, or null if there is none.</summary>
    void CoordinatorChanged(string? member);

    /// <summary>Applies the next committed entry.</summary>
    void Apply(long index, long raftTerm, byte[] entry);

    /// <summary>The whole state after the last entry.</summary>
    byte[] CreateSnapshot();

    /// <summary>Replaces the state with a snapshot.</summary>
    void Restore(byte[] state);
}
