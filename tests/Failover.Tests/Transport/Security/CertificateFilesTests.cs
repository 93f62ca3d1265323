using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Failover.Shared;

namespace Failover.Tests.Transport.Security;

/// <summary>Certificate files as people, CAs and scripts produce them.</summary>
public sealed class CertificateFilesTests : IDisposable
{
    private static readonly PbeParameters Encryption = new(PbeEncryptionAlgorithm.Aes256Cbc, HashAlgorithmName.SHA256, 1000);

    private readonly TempDirectory _folder = new();
    private readonly TestAuthority _authority = new();
    private readonly X509Certificate2 _certificate;
    private readonly ECDsa _key;

    public CertificateFilesTests()
    {
        _certificate = _authority.Issue("a");
        _key = _certificate.GetECDsaPrivateKey()!;
    }

    private string Pem => _certificate.ExportCertificatePem();

    public void Dispose()
    {
        _key.Dispose();
        _certificate.Dispose();
        _folder.Dispose();
    }

    [Theory]
    [InlineData("utf-8", true)]
    [InlineData("utf-16", true)]
    [InlineData("utf-16", false)]
    [InlineData("utf-16BE", true)]
    [InlineData("utf-16BE", false)]
    [InlineData("utf-32", true)]
    public void Text_is_read_in_any_encoding(string name, bool hasBom)
    {
        var encoding = Encoding.GetEncoding(name);
        byte[] Encode(string text) => [.. hasBom ? encoding.GetPreamble() : [], .. encoding.GetBytes(text)];

        var (own, _) = CertificateFiles.ReadWithKey(
            Write("a.crt", Encode(Pem)), Write("a.key", Encode(_key.ExportPkcs8PrivateKeyPem())), password: null);

        Assert.Equal(_certificate.Thumbprint, own.Thumbprint);
        Assert.True(own.HasPrivateKey);
    }

    [Fact]
    public void Blocks_may_have_text_around_them_or_nothing_between_them()
    {
        var root = _authority.Root.ExportCertificatePem();

        var all = CertificateFiles.ReadAll(Write("ca.crt", $"Subject: CN=a\r\n{Pem.Replace("\n", "\r\n", StringComparison.Ordinal)}\uFEFF{root}{root}"));

        Assert.Equal([_certificate.Thumbprint, _authority.Root.Thumbprint, _authority.Root.Thumbprint], all.Select(one => one.Thumbprint));
    }

    [Fact]
    public void The_certificate_that_matches_the_key_is_chosen_at_any_position()
    {
        var (own, others) = CertificateFiles.ReadWithKey(
            Write("a.pem", $"{_authority.Root.ExportCertificatePem()}\n{Pem}\n{_key.ExportECPrivateKeyPem()}"), keyPath: null, password: null);

        Assert.Equal(_certificate.Thumbprint, own.Thumbprint);
        Assert.Equal(_authority.Root.Thumbprint, Assert.Single(others).Thumbprint);
    }

    [Fact]
    public void Binary_formats_are_read()
    {
        var (fromDer, _) = CertificateFiles.ReadWithKey(
            Write("a.cer", _certificate.RawData), Write("a.key", _key.ExportPkcs8PrivateKeyPem()), password: null);
        var (fromPkcs12, _) = CertificateFiles.ReadWithKey(
            Write("a.pfx", _certificate.Export(X509ContentType.Pkcs12, "secret")), keyPath: null, "secret");

        Assert.Equal(_certificate.Thumbprint, fromDer.Thumbprint);
        Assert.Equal(_certificate.Thumbprint, fromPkcs12.Thumbprint);
        Assert.Single(CertificateFiles.ReadAll(_folder.PathOf("a.cer")));
    }

    [Theory]
    [InlineData("secret", null)]
    [InlineData(null, CertificatePart.Password)]
    [InlineData("", CertificatePart.Password)]
    [InlineData("wrong", CertificatePart.Password)]
    public void A_missing_or_wrong_password_is_reported_as_the_cause(string? password, object? setting)
    {
        var certificate = Write("a.crt", Pem);
        var key = Write("a.key", _key.ExportEncryptedPkcs8PrivateKeyPem("secret", Encryption));
        var both = Write("a.pfx", _certificate.Export(X509ContentType.Pkcs12, "secret"));

        Assert.Equal(setting, FailingSetting(() => CertificateFiles.ReadWithKey(certificate, key, password)));
        Assert.Equal(setting, FailingSetting(() => CertificateFiles.ReadWithKey(both, keyPath: null, password)));
    }

    [Fact]
    public void An_unneeded_password_is_harmless() =>
        Assert.True(CertificateFiles.ReadWithKey(Write("a.crt", Pem), Write("a.key", _key.ExportPkcs8PrivateKeyPem()), "secret").Certificate.HasPrivateKey);

    [Fact]
    public void A_key_problem_is_reported_for_the_key()
    {
        using var other = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var certificate = Write("a.crt", Pem);

        Assert.Equal(
            $"Key: this key does not match the certificate in '{certificate}'.",
            ErrorOf(certificate, Write("other.key", other.ExportPkcs8PrivateKeyPem())));
        Assert.Equal("Key: contains no private key in PEM format ('-----BEGIN PRIVATE KEY-----').", ErrorOf(certificate, certificate));
        Assert.Equal("Key: is missing: the certificate file contains no private key.", ErrorOf(certificate, null));
        Assert.StartsWith("Key: Could not find file", ErrorOf(certificate, _folder.PathOf("none.key")), StringComparison.Ordinal);
        Assert.StartsWith(
            "Key: the key uses legacy PEM encryption;",
            ErrorOf(certificate, Write("old.key", "-----BEGIN EC PRIVATE KEY-----\nProc-Type: 4,ENCRYPTED\n\nAAAA\n-----END EC PRIVATE KEY-----")),
            StringComparison.Ordinal);
    }

    [Fact]
    public void A_file_without_a_certificate_is_reported_with_its_contents() => Assert.Equal(
        "Certificate: contains no certificate, only PRIVATE KEY.", ErrorOf(Write("a.key", _key.ExportPkcs8PrivateKeyPem()), null));

    private static CertificatePart? FailingSetting(Func<object> read)
    {
        try
        {
            read();
            return null;
        }
        catch (CertificateFileException error)
        {
            return error.Part;
        }
    }

    private static string ErrorOf(string path, string? keyPath)
    {
        var error = Assert.Throws<CertificateFileException>(() => CertificateFiles.ReadWithKey(path, keyPath, password: null));
        return $"{error.Part}: {error.Message}";
    }

    private string Write(string name, string text) => Write(name, Encoding.UTF8.GetBytes(text));

    private string Write(string name, byte[] content)
    {
        var path = _folder.PathOf(name);
        File.WriteAllBytes(path, content);
        return path;
    }
}
