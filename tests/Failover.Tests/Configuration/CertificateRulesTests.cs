using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Failover.Tests.Configuration;

/// <summary>Certificate problems at startup are reported with the setting to correct.</summary>
public sealed class CertificateRulesTests : IDisposable
{
    private readonly TempDirectory _folder = new();
    private readonly TestAuthority _authority = new();

    public CertificateRulesTests()
    {
        using var certificate = _authority.Issue("n1");
        using var key = certificate.GetECDsaPrivateKey()!;
        Write("n1.crt", certificate.ExportCertificatePem());
        Write("n1.key", key.ExportPkcs8PrivateKeyPem());
        Write(
            "encrypted.key",
            key.ExportEncryptedPkcs8PrivateKeyPem("secret", new PbeParameters(PbeEncryptionAlgorithm.Aes256Cbc, HashAlgorithmName.SHA256, 1000)));
        Write("empty", "");
        Write("blank", "\n");
        Write("truncated", certificate.ExportCertificatePem()[..200]);
        File.WriteAllBytes(_folder.PathOf("binary"), certificate.RawData[..200]);
        Directory.CreateDirectory(_folder.PathOf("directory"));
        Write("ca.crt", _authority.Root.ExportCertificatePem());
        Write("other.crt", new TestAuthority("Other").Root.ExportCertificatePem());
    }

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Valid_certificates_are_accepted() => Assert.NotNull(OptionsTester.Accept(Settings("n1.crt", "n1.key", "ca.crt")).Tls);

    [Theory]
    [InlineData("n1.crt", "encrypted.key", "ca.crt", null, "Tls:Password = (not set): is missing: the private key is encrypted.")]
    [InlineData("n1.crt", "encrypted.key", "ca.crt", "wrong", "Tls:Password = '***': does not decrypt the private key.")]
    [InlineData("n1.crt", "ca.crt", "ca.crt", null, "Tls:Key = '{0}ca.crt': contains no private key in PEM format ('-----BEGIN PRIVATE KEY-----').")]
    [InlineData("n1.crt", "n1.key", "n1.key", null, "Tls:Authority = '{0}n1.key': contains no certificate, only PRIVATE KEY.")]
    [InlineData("n1.key", "n1.key", "ca.crt", null, "Tls:Certificate = '{0}n1.key': contains no certificate, only PRIVATE KEY.")]
    [InlineData(
        "n1.crt", "n1.key", "other.crt", null,
        "Tls:Certificate = '{0}n1.crt': the other members would reject it: " +
        "the certificate was issued by CN=Test authority, but only CN=Other is trusted.")]
    public void A_certificate_problem_is_reported_with_its_setting(
        string certificate, string key, string authority, string? password, string problem) =>
        Assert.Equal(
            [$"Failover:{problem.Replace("{0}", _folder.FullName + Path.DirectorySeparatorChar, StringComparison.Ordinal)}"],
            OptionsTester.Errors([.. Settings(certificate, key, authority), ("Tls:Password", password)]));

    [Theory]
    [InlineData("empty", "the file is empty")]
    [InlineData("blank", "PEM")]
    [InlineData("truncated", "PEM")]
    [InlineData("binary", "PEM")]
    [InlineData("directory", "is a directory")]
    [InlineData("missing", "missing")]
    public void An_unusable_file_is_reported_with_its_setting(string file, string cause)
    {
        AssertReported("Certificate", Settings(file, "n1.key", "ca.crt"));
        AssertReported("Key", Settings("n1.crt", file, "ca.crt"));
        AssertReported("Authority", Settings("n1.crt", "n1.key", file));

        void AssertReported(string setting, (string, string?)[] settings) =>
            Assert.Matches($"^Failover:Tls:{setting} = '.*{file}': .*{cause}", Assert.Single(OptionsTester.Errors(settings)));
    }

    [Theory]
    [InlineData("localhost", "n1=localhost:7101")]
    [InlineData("localhost", "n1=LocalHost:7101,n2=[::1]:7102")]
    [InlineData("127.0.0.1", "n1=localhost:7101")]
    public void A_certificate_for_the_host_in_Members_is_accepted(string host, string members) =>
        Assert.NotNull(OptionsTester.Accept(SettingsFor(host, members)).Tls);

    [Fact]
    public void A_certificate_for_a_shared_host_is_rejected_with_the_reason() => Assert.EndsWith(
        "must be for n1 or failover://failover/n1, because a host that several members share identifies none of them.",
        Assert.Single(OptionsTester.Errors(SettingsFor("localhost", "n1=localhost:7101,n2=localhost:7102"))),
        StringComparison.Ordinal);

    private (string Key, string? Value)[] SettingsFor(string host, string members)
    {
        using var certificate = _authority.Issue(host);
        using var key = certificate.GetECDsaPrivateKey()!;
        Write("host.crt", certificate.ExportCertificatePem());
        Write("host.key", key.ExportPkcs8PrivateKeyPem());
        return [.. Settings("host.crt", "host.key", "ca.crt").Where(setting => setting.Key != "Members:n1"), ("Members", members)];
    }

    private (string Key, string? Value)[] Settings(string certificate, string key, string authority) =>
    [
        ("Member", "n1"),
        ("Members:n1", "127.0.0.1:7101"),
        ("Tls:Certificate", _folder.PathOf(certificate)),
        ("Tls:Key", _folder.PathOf(key)),
        ("Tls:Authority", _folder.PathOf(authority)),
    ];

    private void Write(string name, string text) => File.WriteAllText(_folder.PathOf(name), text);
}
