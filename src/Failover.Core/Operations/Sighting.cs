namespace Failover.Operations;

/// <summary>One member's observation of the previous leader.</summary>
/// <param name="By">The member that made the observation.</param>
/// <param name="Address">The result of probing the previous leader's cluster address.</param>
/// <param name="HeardMsAgo">
/// The milliseconds since the coordinator last received a message from the previous leader. Null for other members, because leaders report
/// only to the coordinator, and for a coordinator that took over after that message.
/// </param>
public sealed record Sighting(string By, Reachability Address, double? HeardMsAgo);
