namespace TaskDispatch.Endpoints;

/// <summary>The 421 response of a member that is not the leader.</summary>
/// <param name="Leader">The name of the leader known to this member, or null.</param>
/// <param name="Address">That leader's HTTP base address, or null.</param>
/// <param name="Term">The latest term known to this member.</param>
public sealed record NotTheLeader(string? Leader, string? Address, long Term);
