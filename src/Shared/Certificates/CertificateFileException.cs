namespace Failover.Shared;

/// <summary>A certificate or key cannot be read. The message is written to follow the name of the setting or option.</summary>
internal sealed class CertificateFileException(CertificatePart part, string message, Exception? inner = null) : Exception(message, inner)
{
    /// <summary>The input that must be corrected.</summary>
    public CertificatePart Part { get; } = part;
}
