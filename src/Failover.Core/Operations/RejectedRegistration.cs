namespace Failover.Operations;

/// <summary>A running member's registration that the coordinator has rejected, so that the member cannot lead. Immutable.</summary>
/// <param name="Member">The name of the member.</param>
/// <param name="Name">The name of the election or partition set, as the member spells it.</param>
/// <param name="Reason">A human-readable description of the cause and the fix.</param>
public sealed record RejectedRegistration(string Member, string Name, string Reason)
{
    /// <summary>Describes the rejection in one sentence.</summary>
    public string Describe() => $"{Member} is not a candidate of {Name}: {Reason}.";
}
