namespace Failover.Coordination.Operators;

/// <summary>A member that is waiting for the result of an operator command, and the memory that the command uses.</summary>
internal sealed record CommandWaiter(string Member, int Channel, OperatorCommand Command, int Bytes);
