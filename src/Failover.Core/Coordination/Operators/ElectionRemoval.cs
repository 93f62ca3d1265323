using Failover.Coordination.Members;
using Failover.Elections;
using Failover.Shared;

namespace Failover.Coordination.Operators;

/// <summary>Plans the removal of an election. Only a removal that takes effect may raise the data format.</summary>
internal static class ElectionRemoval
{
    /// <summary>Returns the log commands, a rejection, or none while waiting for members to reconnect.</summary>
    public static IEnumerable<Command> Plan(TermContext context, ClusterState state, OperatorCommand.RemoveElection command)
    {
        var verdict = FormatGate.Check(context, state);
        var obstacle = verdict.Rejection ?? RemovalRules.FindObstacle(state, command.Election) ?? WhyStillLed(state, command.Election);
        if (obstacle is not null)
        {
            return [CommandTranslator.Refuse(command, OperatorOutcome.Conflict, obstacle)];
        }

        if (verdict.MustWait)
        {
            return [];
        }

        var removal = new Command.Remove(command.Election, command.By);
        if (state.Format >= DataFormat.WithRemovals)
        {
            return [removal];
        }

        return [new Command.RaiseFormat(DataFormat.WithRemovals), removal with { Remark = DescribeRaise(context, state) }];
    }

    /// <summary>Whether the command depends on <see cref="WhyStillLed"/>, which would miss a promotion that is committed late.</summary>
    public static bool NeedsCompleteState(OperatorCommand command) =>
        command is OperatorCommand.RemoveElection removal && NameSyntax.GroupOf(removal.Election) is not null;

    /// <summary>
    /// A member that has left a key is no longer a candidate, but leads until its services have stopped. The state machine cannot check
    /// this, because earlier releases apply the same log.
    /// </summary>
    private static string? WhyStillLed(ClusterState state, string election) =>
        state.Elections.GetValueOrDefault(election)?.Leader is { } leader
            ? $"{election} is still led by {leader.Member}, which has left it; wait until its leader services have stopped, "
                + "after which the election normally disappears by itself"
            : null;

    private static string DescribeRaise(TermContext context, ClusterState state) =>
        $"this begins data format {DataFormat.WithRemovals}, which cannot be undone: releases before 1.0 can no longer join the cluster or "
        + "open its data directories"
        + (FormatGate.FindAbsentVoters(context, state) is [_, ..] absent
            ? $"; not connected, and unable to return without an upgrade if older: {OperatorRules.List(absent)}"
            : "");
}
