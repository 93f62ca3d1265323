using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Failover.Cli.Certificates;

/// <summary>A certificate authority (CA), stored in a folder, that issues certificates for the members of one cluster.</summary>
internal sealed class CertificateAuthority : IDisposable
{
    private const int CaValidityDays = 3650;
    private const string ServerAuthentication = "1.3.6.1.5.5.7.3.1";
    private const string ClientAuthentication = "1.3.6.1.5.5.7.3.2";

    /// <summary>How far certificates are backdated, to tolerate clock skew.</summary>
    private static readonly TimeSpan ClockSkew = TimeSpan.FromHours(1);

    private readonly X509Certificate2 _certificate;
    private readonly string _path;
    private readonly DateTimeOffset _now;

    private CertificateAuthority(X509Certificate2 certificate, string path, DateTimeOffset now)
    {
        _certificate = certificate;
        _path = path;
        _now = now;
    }

    public DateTimeOffset Expires => _certificate.NotAfter.ToUniversalTime();

    /// <summary>Loads the CA from <c>ca.crt</c> and <c>ca.key</c> in the folder, or creates one named after the cluster.</summary>
    /// <exception cref="CliException">One of the two files is missing, or they are invalid.</exception>
    public static CertificateAuthority Open(string folder, string clusterId, DateTimeOffset now, out bool isNew)
    {
        var (certificatePath, keyPath) = (Path.Combine(folder, "ca.crt"), Path.Combine(folder, "ca.key"));
        isNew = !File.Exists(certificatePath) && !File.Exists(keyPath);
        if (isNew)
        {
            using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
            var certificate = CreateSelfSigned(key, clusterId, now);
            PrivateFile.Write(keyPath, key.ExportPkcs8PrivateKeyPem() + "\n");
            File.WriteAllText(certificatePath, certificate.ExportCertificatePem() + "\n");
            return new CertificateAuthority(certificate, certificatePath, now);
        }

        if (!File.Exists(certificatePath) || !File.Exists(keyPath))
        {
            throw CliException.Usage(
                $"{folder} has {(File.Exists(keyPath) ? "ca.key without ca.crt" : "ca.crt without ca.key")}.",
                "Restore the missing file, or choose another folder with --out.");
        }

        return new CertificateAuthority(Read(certificatePath, keyPath), certificatePath, now);
    }

    /// <summary>Writes a member's certificate and key, replacing any existing files.</summary>
    /// <exception cref="CliException">Members would reject certificates from this CA.</exception>
    public void Issue(CertificateSubject member, string folder, string clusterId, int days)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={member.Name}", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(member.NamesIn(clusterId));
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(certificateAuthority: false, false, 0, critical: true));
        request.CertificateExtensions.Add(new X509KeyUsageExtension(X509KeyUsageFlags.DigitalSignature, critical: true));
        request.CertificateExtensions.Add(
            new X509EnhancedKeyUsageExtension([new Oid(ServerAuthentication), new Oid(ClientAuthentication)], critical: false));
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, critical: false));
        request.CertificateExtensions.Add(IdentifyIssuer());
        using var issued = Sign(request, days);
        if (new TrustedAuthorities([_certificate]).FindProblem(issued, []) is { } problem)
        {
            throw CliException.Usage(
                $"Members would reject certificates issued by {_path}: {problem}.",
                "Create a new CA in another folder with --out, or provide a CA that is allowed to issue certificates.");
        }

        PrivateFile.Write(Path.Combine(folder, $"{member.FileName}.key"), key.ExportPkcs8PrivateKeyPem() + "\n");
        File.WriteAllText(Path.Combine(folder, $"{member.FileName}.crt"), issued.ExportCertificatePem() + "\n");
    }

    /// <summary>Returns when a certificate for that many days expires. It cannot outlast the CA.</summary>
    public DateTimeOffset ExpiryAfter(int days) => _now.AddDays(days) < Expires ? _now.AddDays(days) : Expires;

    public void Dispose() => _certificate.Dispose();

    private static X509Certificate2 CreateSelfSigned(ECDsa key, string clusterId, DateTimeOffset now)
    {
        var identifier = new X509SubjectKeyIdentifierExtension(new PublicKey(key), critical: false);

        // Include part of the key identifier, so that an old and a new CA have different names.
        var request = new CertificateRequest(
            $"CN=Failover {clusterId} {identifier.SubjectKeyIdentifier![..8]}", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(
            new X509BasicConstraintsExtension(certificateAuthority: true, hasPathLengthConstraint: true, 0, critical: true));
        request.CertificateExtensions.Add(
            new X509KeyUsageExtension(X509KeyUsageFlags.KeyCertSign | X509KeyUsageFlags.CrlSign, critical: true));
        request.CertificateExtensions.Add(identifier);
        return request.CreateSelfSigned(now - ClockSkew, now.AddDays(CaValidityDays));
    }

    private static X509Certificate2 Read(string certificatePath, string keyPath)
    {
        try
        {
            return CertificateFiles.ReadWithKey(certificatePath, keyPath, password: null).Certificate;
        }
        catch (CertificateFileException error) when (error.Part == CertificatePart.Password)
        {
            throw CliException.Usage(
                $"{keyPath} is encrypted.", $"Replace it temporarily with a decrypted copy: openssl pkey -in {keyPath} -out plain.key");
        }
        catch (CertificateFileException error)
        {
            throw CliException.Usage(
                $"{(error.Part == CertificatePart.Key ? keyPath : certificatePath)}: {error.Message}",
                "Both files must be PEM, with an RSA or EC key. To create a new CA, choose another folder with --out.");
        }
    }

    /// <summary>Identifies the signing key, because several CAs may share a name.</summary>
    private X509AuthorityKeyIdentifierExtension IdentifyIssuer()
    {
        var hasIdentifier = _certificate.Extensions.OfType<X509SubjectKeyIdentifierExtension>().Any();
        return X509AuthorityKeyIdentifierExtension.CreateFromCertificate(
            _certificate, includeKeyIdentifier: hasIdentifier, includeIssuerAndSerial: !hasIdentifier);
    }

    private X509Certificate2 Sign(CertificateRequest request, int days)
    {
        var begin = _now - ClockSkew;
        if (_certificate.NotAfter <= _now)
        {
            throw CliException.Usage(
                $"The CA certificate {_path} has expired. It was valid until {_certificate.NotAfter.ToUniversalTime():u}.",
                "Create a new CA in another folder with --out.");
        }

        using var rsa = _certificate.GetRSAPrivateKey();
        using var ecdsa = _certificate.GetECDsaPrivateKey();
        var signer = rsa is not null
            ? X509SignatureGenerator.CreateForRSA(rsa, RSASignaturePadding.Pkcs1)
            : X509SignatureGenerator.CreateForECDsa(ecdsa!);
        return request.Create(
            _certificate.SubjectName,
            signer,
            begin > _certificate.NotBefore ? begin : _certificate.NotBefore,
            ExpiryAfter(days),
            RandomNumberGenerator.GetBytes(16));
    }
}
