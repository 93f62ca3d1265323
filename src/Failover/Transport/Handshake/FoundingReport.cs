namespace Failover.Transport;

/// <summary>What a member says of the history that its cluster began with (docs/design/membership.md).</summary>
/// <param name="State">How far it is.</param>
/// <param name="History">The id of the history that one member brought along; empty where the cluster began with nothing.</param>
/// <param name="Index">The last entry of that history.</param>
internal readonly record struct FoundingReport(FoundingState State, Guid History = default, long Index = 0)
{
    /// <summary>What a version that does not speak of it means.</summary>
    public static readonly FoundingReport Unspoken = new(FoundingState.Settled);
}
