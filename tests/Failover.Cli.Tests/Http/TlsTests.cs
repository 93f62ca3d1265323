using Microsoft.AspNetCore.Server.Kestrel.Https;

namespace Failover.Cli.Tests.Http;

public sealed class TlsTests : IDisposable
{
    private readonly TestCertificates _certificates = new();

    public void Dispose() => _certificates.Dispose();

    [Fact]
    public async Task The_client_certificate_identifies_the_caller()
    {
        await using var member = await FakeMember.StartAsync(certificate: _certificates.Server, clientCertificates: ClientCertificateMode.RequireCertificate);
        var tool = new Tool(member).With("FAILOVER_CACERT", _certificates.AuthorityFile);

        Assert.Equal(0, await tool.RunAsync("status", "--cert", _certificates.ClientFile, "--key", _certificates.KeyFile));

        Assert.Equal("CN=alice", Assert.Single(member.Received).Headers["client-certificate"]);
    }

    [Fact]
    public async Task An_unknown_CA_is_not_trusted()
    {
        await using var member = await FakeMember.StartAsync(certificate: _certificates.Server);
        var tool = new Tool(member);

        Assert.Equal(3, await tool.RunAsync("status", "--timeout", "1m"));

        Assert.Empty(member.Received);
        Assert.Contains("does not trust. Pass the CA certificate with --cacert", tool.Error.Text, StringComparison.Ordinal);
    }

    /// <summary>cert-manager's <c>ca.crt</c> may contain an intermediate CA.</summary>
    [Fact]
    public async Task Every_certificate_in_the_CA_file_is_a_trust_anchor()
    {
        await using var member = await FakeMember.StartAsync(certificate: _certificates.Server);
        await File.WriteAllTextAsync(_certificates.KeyFile, _certificates.Server.ExportCertificatePem(), TestContext.Current.CancellationToken);

        Assert.Equal(0, await new Tool(member).RunAsync("status", "--cacert", _certificates.KeyFile));
    }

    [Fact]
    public async Task A_server_certificate_from_another_CA_is_reported()
    {
        await using var member = await FakeMember.StartAsync(certificate: _certificates.Server);
        var tool = new Tool(member);

        Assert.Equal(3, await tool.RunAsync("status", "--cacert", _certificates.ClientFile));

        Assert.Contains("issued by CN=test authority, but only CN=alice is trusted", tool.Error.Text.ReplaceLineEndings(" "), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--cert", "The client certificate cannot be read")]
    [InlineData("--cacert", "The certificate authority cannot be read")]
    public async Task A_missing_file_is_a_usage_error(string option, string message)
    {
        var tool = new Tool();

        Assert.Equal(2, await tool.RunAsync("status", "-s", "https://127.0.0.1:1", option, "/nowhere/x.pem"));

        Assert.Contains(message, tool.Error.Text, StringComparison.Ordinal);
    }
}
