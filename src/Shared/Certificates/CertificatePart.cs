namespace Failover.Shared;

/// <summary>Identifies the input that a certificate error refers to.</summary>
internal enum CertificatePart
{
    /// <summary>The certificate file.</summary>
    Certificate,

    /// <summary>The private key file.</summary>
    Key,

    /// <summary>The password of the key.</summary>
    Password,
}
