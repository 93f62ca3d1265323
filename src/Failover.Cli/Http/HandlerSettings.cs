namespace Failover.Cli.Http;

/// <summary>The TLS and timeout settings for connections to members. The files are PEM.</summary>
/// <remarks>Without a key file, the certificate file contains the key. Without a CA file, the system's CAs are trusted.</remarks>
internal sealed record HandlerSettings(string? CertificateFile, string? KeyFile, string? AuthorityFile)
{
    /// <summary>How long connecting may take, including the TLS handshake; null for a default that skips a dead host quickly.</summary>
    public TimeSpan? ConnectTimeout { get; init; }
}
