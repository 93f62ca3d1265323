namespace Failover.Transport;

/// <summary>The result of probing one member.</summary>
/// <param name="Member">The member's name.</param>
/// <param name="Responds">Whether it responded as that member of this cluster.</param>
/// <param name="Description">Its name, address and response, for a log message.</param>
internal sealed record PeerFinding(string Member, bool Responds, string Description)
{
    /// <summary>Whether it responded, but lacks a Raft channel to or from this member.</summary>
    public bool IsUnlinked { get; init; }

    /// <summary>Whether its host refused the connection. Unlike a timeout, that cannot be caused by a delay in this process.</summary>
    public bool IsRefused { get; init; }

    /// <summary>Whether it can form a majority together with this member.</summary>
    public bool IsReachable => Responds && !IsUnlinked;
}
