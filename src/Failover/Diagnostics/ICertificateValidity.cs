namespace Failover.Diagnostics;

/// <summary>The validity period of this member's current certificate.</summary>
internal interface ICertificateValidity
{
    /// <summary>When the certificate became valid.</summary>
    DateTimeOffset Begins { get; }

    /// <summary>When the certificate or a CA in its chain expires, whichever is first.</summary>
    DateTimeOffset Expires { get; }

    /// <summary>The certificate's remaining validity; negative if it has expired.</summary>
    TimeSpan Remaining { get; }
}
