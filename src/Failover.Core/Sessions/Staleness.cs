namespace Failover.Sessions;

/// <summary>For how long a member has applied nothing, although the coordinator is ahead. See <see cref="StalenessTracker"/>.</summary>
internal enum Staleness
{
    /// <summary>It is up to date, is making progress, or has only just fallen behind.</summary>
    Negligible,

    /// <summary>For half a lease. A non-voting member follows another voter.</summary>
    Lasting,

    /// <summary>For at least <see cref="MemberSettings.MaxStaleTime"/>. The member also withholds its renewals and handshakes.</summary>
    Excessive,
}
