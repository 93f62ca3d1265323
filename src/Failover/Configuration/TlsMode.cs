namespace Failover;

/// <summary>Which connections between members are allowed when certificates are configured.</summary>
public enum TlsMode
{
    /// <summary>Only encrypted connections between authenticated members. The default.</summary>
    Required,

    /// <summary>
    /// Unencrypted connections are also allowed, so there is no protection. Use it to enable TLS in a running cluster: restart every member
    /// with this mode, and then with <see cref="Required"/>.
    /// </summary>
    Optional,
}
