using Failover.Elections;

namespace Failover.Coordination.Operators;

/// <summary>The result of a step in planning a membership change: the next voters, a rejection, or neither while probes run.</summary>
internal readonly record struct NextVoters(IReadOnlyList<Voter>? Voters, Command.Refuse? Rejection)
{
    public static NextVoters Pending => default;

    public static NextVoters Of(IReadOnlyList<Voter> voters) => new(voters, Rejection: null);

    public static NextVoters Rejected(
        OperatorCommand command, string message, OperatorOutcome outcome = OperatorOutcome.Conflict, string field = "member") =>
        new(Voters: null, CommandTranslator.Refuse(command, outcome, message, field));
}
