using System.Security.Cryptography.X509Certificates;

namespace Failover.Cli.Tests.Commands;

public sealed class CertificateExpiryTests
{
    [Theory]
    [InlineData("--check-voters", -1, true, 5, "expired at 2026-02-28 12:00 UTC")]
    [InlineData("--check-voters", 1, true, 0, "expires at 2026-03-02 12:00 UTC")]
    [InlineData("--check-voters", -1, false, 0, "expired at")]
    [InlineData("--check", -1, true, 0, "expired at")]
    public async Task Only_the_check_of_the_voters_fails_and_only_for_an_expired_voter(string check, int days, bool isVoter, int code, string warning)
    {
        var cluster = new FakeCluster { CertificateExpires = FakeCluster.Now.AddDays(days) };
        var self = cluster.Members[1];
        cluster.Members = [self with { Name = "n1" }, self with { IsJoined = !isVoter }, self with { Name = "n3" }];
        await using var member = await FakeMember.StartAsync(cluster);
        var tool = new Tool(member);

        Assert.Equal(code, await tool.RunAsync("status", check));

        Assert.Contains(warning, code == 0 ? tool.Out.Text : tool.Error.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("365", "They expire at")]
    [InlineData("3650", "They expire with the CA at")]
    public async Task Certs_prints_the_date_of_the_certificates(string days, string start)
    {
        using var folder = new TempDirectory();
        var tool = new Tool { Clock = TimeProvider.System };

        Assert.Equal(0, await tool.RunAsync("certs", "n1", "--days", days, "--out", folder.FullName));

        using var certificate = X509CertificateLoader.LoadCertificateFromFile(folder.PathOf("n1.crt"));
        Assert.Contains($"{start} {certificate.NotAfter.ToUniversalTime():yyyy-MM-dd HH:mm} UTC", tool.Out.Text, StringComparison.Ordinal);
    }
}
