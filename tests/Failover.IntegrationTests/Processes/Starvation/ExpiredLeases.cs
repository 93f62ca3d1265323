namespace Failover.IntegrationTests.Processes.Starvation;

/// <summary>Whose leases a starvation has ended.</summary>
internal enum ExpiredLeases
{
    None,

    /// <summary>Only those of starved members, and not all leases.</summary>
    Starved,

    /// <summary>That of a responsive member, but not all leases.</summary>
    Responsive,

    All,
}
