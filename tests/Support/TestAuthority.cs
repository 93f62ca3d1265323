using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Failover.TestSupport;

/// <summary>A CA that issues member certificates for one test. Two CAs with the same name differ only in their keys.</summary>
internal sealed class TestAuthority
{
    private static readonly DateTimeOffset Now = TimeProvider.System.GetUtcNow();

    private readonly X509Certificate2 _root;

    public TestAuthority(string name = "Test authority")
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        _root = RequestFor(name, key).CreateSelfSigned(Now.AddDays(-60), Now.AddDays(60));
    }

    private TestAuthority(string name, TestAuthority issuer)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var issued = RequestFor(name, key).Create(issuer._root, Now.AddDays(-59), Now.AddDays(59), RandomNumberGenerator.GetBytes(8));
        _root = issued.CopyWithPrivateKey(key);
    }

    /// <summary>The CA issuer URL to put into issued certificates; null for none.</summary>
    public Uri? PublishedAt { get; init; }

    /// <summary>Whether issued certificates have only alternative names.</summary>
    public bool OmitsSubject { get; init; }

    public X509Certificate2 Root => X509CertificateLoader.LoadCertificate(_root.RawData);

    /// <summary>Creates an intermediate CA.</summary>
    public TestAuthority CreateIntermediate(string name) => new(name, this);

    /// <summary>Returns a certificate with this CA's name and key, and a validity in days from now.</summary>
    public X509Certificate2 Reissue(int fromDay, int untilDay, TestAuthority? issuer = null)
    {
        using var key = _root.GetECDsaPrivateKey()!;
        var request = RequestFor(_root.GetNameInfo(X509NameType.SimpleName, forIssuer: false), key);
        using var issued = issuer is null
            ? request.CreateSelfSigned(Now.AddDays(fromDay), Now.AddDays(untilDay))
            : request.Create(issuer._root, Now.AddDays(fromDay), Now.AddDays(untilDay), RandomNumberGenerator.GetBytes(8));
        return X509CertificateLoader.LoadCertificate(issued.RawData);
    }

    /// <summary>A certificate for these host names or URIs, with its key.</summary>
    public X509Certificate2 Issue(params string[] names) => Issue(TimeSpan.FromDays(50), names);

    /// <summary>Issues a certificate for host names or URIs. A negative <paramref name="validFor"/> makes it expired.</summary>
    public X509Certificate2 Issue(TimeSpan validFor, params string[] names)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest(OmitsSubject ? "" : $"CN={names[0]}", key, HashAlgorithmName.SHA256);
        var alternatives = new SubjectAlternativeNameBuilder();
        foreach (var name in names)
        {
            if (name.Contains("://", StringComparison.Ordinal))
            {
                alternatives.AddUri(new Uri(name));
            }
            else
            {
                alternatives.AddDnsName(name);
            }
        }

        request.CertificateExtensions.Add(alternatives.Build(critical: OmitsSubject));
        if (PublishedAt is { } address)
        {
            request.CertificateExtensions.Add(new X509AuthorityInformationAccessExtension([], [address.AbsoluteUri]));
        }

        using var issued = request.Create(_root, Now.AddDays(-55), Now + validFor, RandomNumberGenerator.GetBytes(8));
        using var whole = issued.CopyWithPrivateKey(key);
        return X509CertificateLoader.LoadPkcs12(whole.Export(X509ContentType.Pkcs12), null, X509KeyStorageFlags.Exportable);
    }

    private static CertificateRequest RequestFor(string name, ECDsa key)
    {
        var request = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(certificateAuthority: true, false, 0, critical: true));
        return request;
    }
}
