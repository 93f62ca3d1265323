using Failover.Simulation.Model;
using Failover.Storage;

namespace Failover.IntegrationTests.RaftModel.Clusters;

/// <summary>A process of the model that only records what it observes.</summary>
internal sealed class ModelMember(MemberView view) : IRaftProcess
{
    private LogPosition _last;

    public MemberView View => view;

    public bool IsAlive { get; set; } = true;

    public bool IsPaused => false;

    public long ApplyLag => 0;

    /// <summary>The results that fail when this process crashes.</summary>
    public List<PendingResult> Pending { get; } = [];

    public void Run(Action action)
    {
        if (IsAlive)
        {
            action();
        }
    }

    public void BecameCoordinator(long raftTerm) => view.OnBecameCoordinator(raftTerm);

    public void CeasedCoordinator()
    {
        // The model also reports the end of a leadership that it has not announced, which a driver ignores.
        if (view.LeadsIn is { } raftTerm)
        {
            view.OnCeasedCoordinator(raftTerm);
        }
    }

    public void CoordinatorChanged(string? member) => view.OnCoordinatorChanged(member);

    public void Apply(long index, long raftTerm, byte[] entry)
    {
        _last = new LogPosition(index, raftTerm);
        view.Apply(_last, entry);
    }

    public byte[] CreateSnapshot() => view.CreateSnapshot().ToArray();

    public void Restore(byte[] state) => view.Restore(_last, state);
}
