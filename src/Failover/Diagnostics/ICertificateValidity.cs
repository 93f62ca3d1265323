namespace Failover.Diagnostics;

/// <summary>The validity period of this member's current certificate.</summary>
internal interface ICertificateValidity
{
    /// <summary>When the certificate became valid.</summary>
    DateTimeOffset Begins { get; }

    /// <summary>When the certificate expires.</summary>
    DateTimeOffset Expires { get; }

    /// <summary>The certificate's remaining validity; negative if it has expired.</summary>
    TimeSpan Remaining { get; }
}
