
namespace Failover.Cli.Tests.Http;

/// <summary>The CLI's behavior if <c>http_proxy</c> names an internet proxy.</summary>
public sealed class ProxyTests : ProcessTests
{
    private const string Denied = "<html><body>Proxy: access to this host is denied by policy</body></html>";

    [Fact]
    public async Task A_local_member_bypasses_the_proxy()
    {
        await using var proxy = await FakeMember.StartAsync();
        await using var member = await FakeMember.StartAsync();

        var (exitCode, output) = await ToolProcess.RunAsync(
            ["status", "--timeout", "1m"], ("http_proxy", proxy.Url), ("FAILOVER_SERVERS", member.Url));

        Assert.True(exitCode == 0, output);
        Assert.NotEmpty(member.Received);
        Assert.Empty(proxy.Received);
    }

    [Theory]
    [InlineData(403, "1m", 1)]
    [InlineData(503, "8s", 3)]
    public async Task A_proxy_that_responds_instead_of_the_member_is_named_without_its_password(int status, string timeout, int expected)
    {
        await using var proxy = await FakeMember.StartAsync();
        proxy.Always("GET status", Reply.Text(Denied, "text/html", status));
        var withPassword = proxy.Url.Replace("://", "://ann:s3cret@", StringComparison.Ordinal);

        // The only connection goes to this test's proxy, and no name is resolved.
        var (exitCode, output) = await ToolProcess.RunAsync(
            ["status", "--timeout", timeout], ("http_proxy", withPassword), ("FAILOVER_SERVERS", "http://n1.example:8080"));

        Assert.True(exitCode == expected, output);
        Assert.Contains($"from the proxy {proxy.Url}", output, StringComparison.Ordinal);
        Assert.Contains("add n1.example to the variable NO_PROXY", output, StringComparison.Ordinal);
        Assert.DoesNotContain("s3cret", output, StringComparison.Ordinal);
        Assert.DoesNotContain("majority", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_command_that_gets_the_503_of_a_proxy_is_unconfirmed_and_advises_bypassing_the_proxy()
    {
        await using var proxy = await FakeMember.StartAsync();
        proxy.Always("POST elections/dispatcher/resume", Reply.Text(Denied, "text/html", 503));

        // The only connection goes to this test's proxy, and no name is resolved.
        var (exitCode, output) = await ToolProcess.RunAsync(
            ["resume", "dispatcher", "--timeout", "8s"], ("http_proxy", proxy.Url), ("FAILOVER_SERVERS", "http://n1.example:8080"));

        Assert.True(exitCode == 3, output);
        Assert.Contains("It may have been done", output, StringComparison.Ordinal);
        Assert.Contains("add n1.example to the variable NO_PROXY", output, StringComparison.Ordinal);
    }
}
