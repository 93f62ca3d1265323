using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Failover.Shared;

/// <summary>Reads certificates and keys in the formats that users, CAs and scripts commonly produce.</summary>
internal static class CertificateFiles
{
    /// <summary>The HRESULT for a wrong password, which .NET uses on every platform.</summary>
    private const int WrongPassword = unchecked((int)0x80070056);

    /// <summary>Reads a certificate with its private key, and any other certificates in the same file.</summary>
    /// <param name="path">PEM in any order, DER, or PKCS #12.</param>
    /// <param name="keyPath">A PEM file, or null if the key is in the certificate file.</param>
    /// <param name="password">The password of the key or the PKCS #12 file; null or empty for none.</param>
    /// <exception cref="CertificateFileException">A file cannot be read, or the key does not match the certificate.</exception>
    public static (X509Certificate2 Certificate, X509Certificate2Collection Others) ReadWithKey(
        string path, string? keyPath, string? password)
    {
        var file = PemFile.Read(path, CertificatePart.Certificate);
        if (!file.IsPem && ContentOf(file) == X509ContentType.Pkcs12)
        {
            return ReadPkcs12(file, password);
        }

        var certificates = CertificatesOf(file);
        using var key = ReadKey(keyPath is null ? file : PemFile.Read(keyPath, CertificatePart.Key), keyPath is null, password);
        foreach (var certificate in certificates)
        {
            if (TryAttachKey(certificate, key) is { } own)
            {
                certificates.Remove(certificate);
                return (Usable(own), certificates);
            }
        }

        throw new CertificateFileException(CertificatePart.Key, $"this key does not match the certificate in '{path}'.");
    }

    /// <summary>Reads all certificates from a PEM or DER file.</summary>
    /// <exception cref="CertificateFileException">There are none, or they cannot be read.</exception>
    public static X509Certificate2Collection ReadAll(string path) => CertificatesOf(PemFile.Read(path, CertificatePart.Certificate));

    private static X509ContentType ContentOf(PemFile file)
    {
        try
        {
            return X509Certificate2.GetCertContentType(file.Content);
        }
        catch (CryptographicException)
        {
            return X509ContentType.Unknown;
        }
    }

    private static X509Certificate2Collection CertificatesOf(PemFile file)
    {
        try
        {
            var certificates = new X509Certificate2Collection();
            if (!file.IsPem && ContentOf(file) == X509ContentType.Cert)
            {
                certificates.Add(X509CertificateLoader.LoadCertificate(file.Content));
            }

            foreach (var (_, text) in file.Blocks.Where(block => block.Label == "CERTIFICATE"))
            {
                certificates.ImportFromPem(text);
            }

            return certificates.Count > 0 ? certificates : throw new CertificateFileException(
                CertificatePart.Certificate,
                file.Blocks.Count > 0
                    ? $"contains no certificate, only {string.Join(", ", file.Blocks.Select(block => block.Label))}."
                    : "contains no certificate in PEM format ('-----BEGIN CERTIFICATE-----').");
        }
        catch (CryptographicException error)
        {
            throw new CertificateFileException(CertificatePart.Certificate, $"contains a corrupt certificate: {error.Message}", error);
        }
    }

    private static AsymmetricAlgorithm ReadKey(PemFile file, bool isWithCertificate, string? password)
    {
        var (label, text) = file.Blocks.FirstOrDefault(block => block.Label.EndsWith("PRIVATE KEY", StringComparison.Ordinal));
        if (text is null)
        {
            if (file.Text.Contains("Proc-Type: 4,ENCRYPTED", StringComparison.Ordinal))
            {
                throw new CertificateFileException(
                    CertificatePart.Key, "the key uses legacy PEM encryption; convert it with 'openssl pkcs8 -topk8 -in OLD -out NEW'.");
            }

            var problem = isWithCertificate
                ? "is missing: the certificate file contains no private key."
                : "contains no private key in PEM format ('-----BEGIN PRIVATE KEY-----').";
            throw new CertificateFileException(CertificatePart.Key, problem);
        }

        var isEncrypted = label == "ENCRYPTED PRIVATE KEY";
        if (isEncrypted && string.IsNullOrEmpty(password))
        {
            throw new CertificateFileException(CertificatePart.Password, "is missing: the private key is encrypted.");
        }

        foreach (var create in (Func<AsymmetricAlgorithm>[])[ECDsa.Create, RSA.Create])
        {
            var key = create();
            try
            {
                if (isEncrypted)
                {
                    key.ImportFromEncryptedPem(text, password);
                }
                else
                {
                    key.ImportFromPem(text);
                }

                return key;
            }
            catch (Exception error) when (error is CryptographicException or ArgumentException)
            {
                key.Dispose();
            }
        }

        throw isEncrypted
            ? new CertificateFileException(CertificatePart.Password, "does not decrypt the private key.")
            : new CertificateFileException(CertificatePart.Key, "contains a private key that is corrupt, or is neither RSA nor EC.");
    }

    private static X509Certificate2? TryAttachKey(X509Certificate2 certificate, AsymmetricAlgorithm key)
    {
        try
        {
            return key is RSA rsa ? certificate.CopyWithPrivateKey(rsa) : certificate.CopyWithPrivateKey((ECDsa)key);
        }
        catch (Exception error) when (error is ArgumentException or CryptographicException)
        {
            return null;
        }
    }

    private static (X509Certificate2 Certificate, X509Certificate2Collection Others) ReadPkcs12(PemFile file, string? password)
    {
        X509Certificate2Collection content;
        try
        {
            content = X509CertificateLoader.LoadPkcs12Collection(file.Content, password);
        }
        catch (CryptographicException error)
        {
            throw error.HResult == WrongPassword
                ? new CertificateFileException(
                    CertificatePart.Password,
                    string.IsNullOrEmpty(password) ? "is missing: the file is encrypted." : "does not decrypt the file.")
                : new CertificateFileException(CertificatePart.Certificate, $"cannot be read: {error.Message}", error);
        }

        var own = content.FirstOrDefault(certificate => certificate.HasPrivateKey)
            ?? throw new CertificateFileException(CertificatePart.Certificate, "contains no private key.");
        content.Remove(own);
        return (own, content);
    }

    /// <summary>Windows cannot use an ephemeral key for TLS, so the certificate is re-imported there through PKCS #12.</summary>
    private static X509Certificate2 Usable(X509Certificate2 certificate)
    {
        if (!OperatingSystem.IsWindows())
        {
            return certificate;
        }

        using (certificate)
        {
            return X509CertificateLoader.LoadPkcs12(certificate.Export(X509ContentType.Pkcs12), password: null);
        }
    }
}
