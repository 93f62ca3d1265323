namespace Failover.Administration;

/// <summary>What a <see cref="ServiceIncident"/> reports.</summary>
internal enum ServiceIncidentKind
{
    /// <summary>The work of an ordinary election keeps failing.</summary>
    Election,

    /// <summary>The work of at least one election of a partition set or group keeps failing.</summary>
    Set,

    /// <summary>Most of a set or group keeps failing. One broken key can keep the incident of <see cref="Set"/> open for days.</summary>
    MostOfSet,

    /// <summary>Elections keep losing their leaders. The whole cluster shares this incident, because the causes affect members.</summary>
    LeaderLosses,
}
