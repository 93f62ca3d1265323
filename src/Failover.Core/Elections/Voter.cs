using System.Text.Json.Serialization;

namespace Failover.Elections;

/// <summary>A member of the voter set.</summary>
/// <param name="Name">The member's name.</param>
/// <param name="Address">The <c>host:port</c> at which other members connect to it.</param>
internal sealed record Voter(string Name, string Address)
{
    /// <summary>
    /// Whether an operator specified the address. If so, all members use it; otherwise only members whose settings do not list this voter
    /// do.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsAddressGiven { get; init; }

    /// <summary>
    /// The generation in which this voter started with a new data directory, or 0 if it never did. From then on, what its peers recorded
    /// about the previous directory no longer applies.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long RenewedIn { get; init; }
}
