using Failover;

namespace TaskDispatch.Working;

/// <summary>This member's view of an election, valid until a newer one arrives.</summary>
/// <param name="Snapshot">The state of the election.</param>
/// <param name="Superseded">Cancelled when a newer view arrives. It aborts requests to a replaced leader, which may never respond.</param>
public sealed record LeaderView(ElectionSnapshot Snapshot, CancellationToken Superseded)
{
    /// <summary>The leader's HTTP base address, or null while there is none.</summary>
    public Uri? Address { get; } = Uri.TryCreate(Snapshot.Leader?.Address, UriKind.Absolute, out var address) ? address : null;
}
