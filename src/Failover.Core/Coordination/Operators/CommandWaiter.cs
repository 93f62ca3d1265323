namespace Failover.Coordination.Operators;

/// <summary>A member that is waiting for the result of an operator command.</summary>
/// <param name="Member">The member's name.</param>
/// <param name="Channel">The channel on which to send the result.</param>
/// <param name="Command">The command that it sent.</param>
/// <param name="Bytes">The approximate memory that the command uses.</param>
internal sealed record CommandWaiter(string Member, int Channel, OperatorCommand Command, int Bytes);
