using Failover.Elections;
using Failover.Shared;

namespace Failover.Coordination.Operators;

/// <summary>Applies <see cref="CoordinatorSettings.NonVoterCommands"/>.</summary>
internal static class NonVoterRules
{
    /// <summary>Why a command is not accepted from the member that sent it, or null.</summary>
    public static string? WhyRejected(TermContext context, ClusterState state, string sender, OperatorCommand command)
    {
        var setting = context.Settings.NonVoterCommands;
        var isRestricted = setting switch
        {
            NonVoterCommands.All => false,
            NonVoterCommands.ExceptMembershipChanges => command is OperatorCommand.ChangeMember,
            _ => !OnlyRecordsRejection(command) && !HandsOverOwnLeadership(state, sender, command),
        };
        return isRestricted && !context.Voters.Contains(sender) && !IsInProgress(state, command)
            ? $"{sender} is a non-voting member, and the voters' setting {nameof(NonVoterCommands)} is {setting}; "
                + $"send the command to a voter: {string.Join(", ", context.Voters)}"
            : null;
    }

    /// <summary>A note that holds an approval is a decision, because a voter later acts on it.</summary>
    private static bool OnlyRecordsRejection(OperatorCommand command) =>
        command is OperatorCommand.NoteRefusal note && !PlanTexts.IsDecision(note.Message);

    private static bool HandsOverOwnLeadership(ClusterState state, string sender, OperatorCommand command) =>
        command is OperatorCommand.HandOverLeadership { By.IsOperator: false } handOver
        && handOver.By.Actor == sender
        && state.Elections.GetValueOrDefault(handOver.Election)?.Leader?.Member == sender;

    /// <summary>A command is resent until it completes, and its sender may lose its vote or leadership meanwhile.</summary>
    private static bool IsInProgress(ClusterState state, OperatorCommand command) => command switch
    {
        OperatorCommand.ChangeMember => state.Voters is { IsSettled: false } voters && voters.By.Key == command.By.Key,
        OperatorCommand.HandOverLeadership or OperatorCommand.PromoteMember or OperatorCommand.ResignLeader =>
            state.Elections.GetValueOrDefault(command.About!)?.HandOver?.By.Key == command.By.Key,
        _ => false,
    };
}
