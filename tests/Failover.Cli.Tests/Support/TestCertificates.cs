using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Failover.Cli.Tests.Support;

/// <summary>An authority, a server's certificate for this machine and a client's, made for one test and left in one folder.</summary>
internal sealed class TestCertificates : IDisposable
{
    private const string ServerAuthentication = "1.3.6.1.5.5.7.3.1";

    private static readonly DateTimeOffset From = TimeProvider.System.GetUtcNow().AddDays(-1);

    private readonly TempDirectory _directory = new();

    public TestCertificates()
    {
        using var authority = MakeAuthority();
        Server = Issue(authority, "CN=member", request =>
        {
            var names = new SubjectAlternativeNameBuilder();
            names.AddIpAddress(IPAddress.Loopback);
            request.CertificateExtensions.Add(names.Build());

            // macOS rejects a server's certificate without this usage.
            request.CertificateExtensions.Add(new X509EnhancedKeyUsageExtension([new Oid(ServerAuthentication)], critical: false));
        });
        using var client = Issue(authority, "CN=alice", _ => { });
        File.WriteAllText(AuthorityFile, authority.ExportCertificatePem());
        File.WriteAllText(ClientFile, client.ExportCertificatePem());
        using var key = client.GetECDsaPrivateKey()!;
        File.WriteAllText(KeyFile, key.ExportPkcs8PrivateKeyPem());
    }

    public X509Certificate2 Server { get; }

    public string AuthorityFile => _directory.PathOf("ca.pem");

    public string ClientFile => _directory.PathOf("alice.pem");

    public string KeyFile => _directory.PathOf("alice.key");

    public void Dispose()
    {
        Server.Dispose();
        _directory.Dispose();
    }

    private static X509Certificate2 MakeAuthority()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=test authority", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, false, 0, true));
        return request.CreateSelfSigned(From, From.AddDays(2));
    }

    private static X509Certificate2 Issue(X509Certificate2 authority, string subject, Action<CertificateRequest> configure)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest(subject, key, HashAlgorithmName.SHA256);
        configure(request);
        using var certificate = request.Create(authority, From, From.AddDays(1.5), RandomNumberGenerator.GetBytes(8));
        using var withKey = certificate.CopyWithPrivateKey(key);
        return X509CertificateLoader.LoadPkcs12(withKey.Export(X509ContentType.Pkcs12), null, X509KeyStorageFlags.Exportable);
    }
}
