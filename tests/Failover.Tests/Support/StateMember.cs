using Failover.Configuration;
using Failover.Elections;
using Failover.Membership;
using Failover.Raft;

namespace Failover.Tests;

/// <summary>A member's log with the real state machine.</summary>
internal sealed class StateMember
{
    private volatile ClusterState _state = ClusterState.Initial;

    public StateMember(MemberNetwork network, ConsensusSettings settings)
    {
        Name = settings.Self;
        var machine = new ClusterStateMachine();
        machine.Applied += Take;
        Log = new RaftLog(
            settings,
            machine,
            Observer,
            network.Join(Name),
            (_, _) => Task.CompletedTask,
            TestEpochs.Create(),
            RaftLogReportAttribute.CreateLogger(Name),
            TimeProvider.System);
    }

    public string Name { get; }

    public RaftLog Log { get; }

    public RecordingObserver Observer { get; } = new();

    public Signal Applied { get; } = new();

    public ClusterState State => _state;

    private void Take(ClusterState state, IReadOnlyList<ClusterEvent>? events)
    {
        _state = state;
        Applied.Raise();
    }
}
