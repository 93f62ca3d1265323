using Failover.Operations;

namespace Failover.Driver;

/// <summary>How the wait for an operator command ended.</summary>
/// <param name="Result">The response; null if none arrived before the wait ended.</param>
/// <param name="WasSent">Whether a coordinator may have received the command.</param>
internal readonly record struct CommandReply(OperatorResult? Result, bool WasSent);
