namespace Failover.Coordination;

/// <summary>The result of probing an address that a voter set is about to record.</summary>
internal enum AddressOutcome
{
    /// <summary>A process responded under the expected name.</summary>
    Responded,

    /// <summary>Nothing responded. The member may be stopped, or the address may be wrong.</summary>
    NoResponse,

    /// <summary>The text is not <c>host:port</c>.</summary>
    Malformed,

    /// <summary>The address belongs to another member or to another cluster.</summary>
    Taken,

    /// <summary>The certificate at the address would not identify the member in the next voter set.</summary>
    WrongCertificate,
}
