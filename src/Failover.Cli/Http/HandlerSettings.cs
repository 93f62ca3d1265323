namespace Failover.Cli.Http;

/// <summary>The TLS and timeout settings for connections to members.</summary>
/// <param name="CertificateFile">A PEM file with the client's certificate, or null.</param>
/// <param name="KeyFile">A PEM file with the private key, or null if the certificate file contains it.</param>
/// <param name="AuthorityFile">A PEM file with the only CAs to trust, or null to use the system's.</param>
internal sealed record HandlerSettings(string? CertificateFile, string? KeyFile, string? AuthorityFile)
{
    /// <summary>How long connecting may take, including the TLS handshake; null for a default that skips a dead host quickly.</summary>
    public TimeSpan? ConnectTimeout { get; init; }
}
