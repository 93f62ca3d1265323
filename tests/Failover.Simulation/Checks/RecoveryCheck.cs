using Failover.Simulation.Model;

namespace Failover.Simulation.Checks;

/// <summary>A recovered member keeps everything that it had applied, and no member moves to another history without a recovery.</summary>
internal sealed class RecoveryCheck(World world) : Check(world, "recovery")
{
    private readonly Dictionary<Host, ClusterState> _known = [];

    public override void Applied(MemberProcess process, AppliedEntry applied) => Verify(process, applied.After);

    public override void Restored(MemberProcess process, ClusterState state) => Verify(process, state);

    public override void Recovered(Host host, ClusterState state)
    {
        if (_known.TryGetValue(host, out var known))
        {
            Require(state.Index > known.Index, $"{host.Member} goes on after entry {state.Index}, and knew {known.Index}");
            Require(
                state.Audit.Count > known.Audit.Count,
                $"{host.Member} has {state.Audit.Count} audit records, and had {known.Audit.Count}");
            foreach (var election in known.Elections.Values)
            {
                Require(
                    state.Elections[election.Name].Term >= election.Term,
                    $"{host.Member} knew of term {election.Term} of {election.Name}, and goes on with {state.Elections[election.Name].Term}");
            }
        }

        _known[host] = state;
    }

    private void Verify(MemberProcess process, ClusterState state)
    {
        var known = _known.GetValueOrDefault(process.Host);
        Require(
            known?.Origin is null || known.Origin == state.Origin,
            $"{process.Host.Member} has come from one history into another by itself");
        if (known is null || state.Index >= known.Index)
        {
            _known[process.Host] = state;
        }
    }
}
