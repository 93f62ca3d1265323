namespace Failover;

/// <summary>How the cluster confirms that a member's process has ended before its lease expires.</summary>
public enum CrashDetection
{
    /// <summary>
    /// A crash is confirmed when the connection to the process closes and its address then refuses a new one. Failover takes milliseconds.
    /// Members detect NAT, a sidecar or a virtual service address between them, and then wait for the lease to expire. Unsafe if a firewall
    /// can close the connections of a running host and refuse new ones.
    /// </summary>
    ConnectionRefused,

    /// <summary>Crashes are never confirmed, so failover always waits for the lease to expire.</summary>
    LeaseExpiryOnly,

    /// <summary>
    /// Like <see cref="ConnectionRefused"/>, but also through a proxy. Use it only if the proxy closes and refuses connections exactly when
    /// the process behind it has ended. Set it on every member.
    /// </summary>
    ConnectionRefusedByProxy,
}
