using System.Diagnostics.CodeAnalysis;
using Failover.Simulation.Engine;
using Failover.Simulation.Model;

namespace Failover.Simulation.Checks;

/// <summary>Checks one invariant. It observes events in true time, and knows nothing of the core's internals.</summary>
internal abstract class Check(World world, string invariant)
{
    /// <summary>The invariant's name in the design.</summary>
    public string Invariant => invariant;

    /// <summary>How often the invariant was evaluated.</summary>
    public long Evaluations { get; private set; }

    protected World World => world;

    /// <summary>A member has applied an entry, not necessarily as the first.</summary>
    public virtual void Applied(MemberProcess process, AppliedEntry applied)
    {
    }

    public virtual void Restored(MemberProcess process, ClusterState state)
    {
    }

    /// <summary>A member was recovered, which starts another history.</summary>
    public virtual void Recovered(Host host, ClusterState state)
    {
    }

    public virtual void Died(MemberProcess process)
    {
    }

    /// <summary>A member sends a message to the coordinator.</summary>
    public virtual void Sent(MemberProcess process, SessionMessage message)
    {
    }

    public virtual void Proposed(MemberProcess coordinator, IReadOnlyList<Command> commands)
    {
    }

    /// <summary>A quorum round has succeeded, so the coordinator of that voter set confirms the renewals that preceded it.</summary>
    public virtual void RoundConfirmed(MemberProcess coordinator, long generation, long startedAt)
    {
    }

    public virtual void Extending(MemberProcess process, SessionId session)
    {
    }

    public virtual void Extended(MemberProcess process)
    {
    }

    public virtual void LeaseEnded(MemberProcess process)
    {
    }

    public virtual void Beginning(MemberProcess process, string election, long term)
    {
    }

    public virtual void Began(MemberProcess process, string election, long term)
    {
    }

    public virtual void Ending(MemberProcess process, string election, long term)
    {
    }

    public virtual void CommandCompleted(MemberProcess process, OperatorResult result)
    {
    }

    /// <summary>The custom policy has returned a verdict.</summary>
    public virtual void PolicyEvaluated(PromotionContext context, PromotionVerdict verdict)
    {
    }

    /// <summary>The run is over, long after the last fault.</summary>
    public virtual void Finish()
    {
    }

    protected void Require([DoesNotReturnIf(false)] bool holds, FormattableString otherwise)
    {
        Evaluations++;
        if (!holds)
        {
            throw new InvariantViolation(invariant, FormattableString.Invariant(otherwise));
        }
    }
}
