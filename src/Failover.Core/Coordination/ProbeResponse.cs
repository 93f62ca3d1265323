namespace Failover.Coordination;

/// <summary>The result of probing a member.</summary>
/// <param name="Refused">Whether the connection was refused, which means that nothing listens at the address.</param>
/// <param name="Process">The process that responded under the member's name, or null.</param>
/// <param name="EndPoint">
/// The IP address and port at which it responded. Null if a later refused connection there would not prove a crash, for example behind a
/// proxy.
/// </param>
internal readonly record struct ProbeResponse(bool Refused, Guid? Process, string? EndPoint = null);
