using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using Failover.Shared;

namespace Failover.Transport;

/// <summary>A member's certificate and the CAs that it trusts. Immutable.</summary>
internal sealed class Credentials
{
    public Credentials(X509Certificate2 certificate, X509Certificate2Collection intermediates, X509Certificate2Collection authorities)
        : this(certificate, intermediates, new TrustedAuthorities(authorities))
    {
    }

    private Credentials(X509Certificate2 certificate, X509Certificate2Collection intermediates, TrustedAuthorities authorities)
    {
        Certificate = certificate;
        Intermediates = intermediates;
        Authorities = authorities;
        Context = SslStreamCertificateContext.Create(certificate, intermediates, offline: true);
        Expires = authorities.FindExpiry(certificate, intermediates) ?? certificate.NotAfter.ToUniversalTime();
    }

    public X509Certificate2 Certificate { get; }

    public X509Certificate2Collection Intermediates { get; }

    public TrustedAuthorities Authorities { get; }

    /// <summary>The earliest expiry in the chain that was valid when the certificates were loaded.</summary>
    public DateTimeOffset Expires { get; }

    /// <summary>The certificate chain that connections present.</summary>
    public SslStreamCertificateContext Context { get; }

    /// <summary>Whether both present the same certificate and intermediates.</summary>
    public bool HasSameChainAs(Credentials other) =>
        Certificate.Thumbprint == other.Certificate.Thumbprint
        && Intermediates.Select(one => one.Thumbprint).SequenceEqual(other.Intermediates.Select(one => one.Thumbprint));

    /// <summary>Whether both hold the same certificates and expire together. A renewed CA can become valid between loads.</summary>
    public bool IsSameAs(Credentials other) => HasSameChainAs(other) && Authorities.IsSameAs(other.Authorities) && Expires == other.Expires;

    /// <summary>Returns a copy that also trusts the CAs of the other credentials.</summary>
    public Credentials AlsoTrusting(Credentials others) => new(Certificate, Intermediates, Authorities.And(others.Authorities));
}
