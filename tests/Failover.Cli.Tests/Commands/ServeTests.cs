using System.Net;
using System.Net.Http.Headers;
using System.Net.Sockets;
using Failover.Cli.Serving;
using Failover.Testing;

namespace Failover.Cli.Tests.Commands;

/// <summary>A standalone voter: access control, and the errors for invalid settings.</summary>
public sealed class ServeTests : ProcessTests
{
    private const string AliceToken = "alices-own-token";
    private const string MonitorToken = "the-monitors-token";
    private const string Silence = "--Logging:LogLevel:Default=None";

    private readonly ReservedPort _port = new();
    private readonly TempDirectory _folder = new();

    private static CancellationToken Cancelled => TestContext.Current.CancellationToken;

    private string[] Place =>
        ["--members", $"n1=127.0.0.1:{_port.Number}", "--member", "n1", "--data", _folder.PathOf("data"), Silence];

    protected override void CleanUp()
    {
        _port.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task A_failed_start_stops_the_HTTP_server_before_the_services_are_disposed()
    {
        using var occupant = new TcpListener(IPAddress.Loopback, 0);
        occupant.Start();
        await using var host = new VoterHost(new ServeOptions
        {
            Member = "n1",
            Members = [KeyValuePair.Create("n1", $"{occupant.LocalEndpoint}")],
            DataDirectory = _folder.PathOf("data"),
            Urls = [$"http://127.0.0.1:{_port.Number}"],
            Settings = [Silence],
            AllowsAnonymous = true,
        });

        await Assert.ThrowsAsync<SocketException>(() => host.StartAsync(Cancelled));

        // A process that another test is just starting may hold a copy of the socket for a moment.
        await Eventually.TrueAsync("the HTTP port still accepts connections", async () =>
        {
            using var client = new TcpClient();
            return await Record.ExceptionAsync(() => client.ConnectAsync(IPAddress.Loopback, _port.Number, Cancelled).AsTask())
                is SocketException;
        });
    }

    [Theory]
    [InlineData("serve nonsense", "Unexpected argument: nonsense.")]
    [InlineData("serve --Failover:Member", "--Failover:Member needs a value: --Failover:Member=VALUE")]
    [InlineData("serve --Failover:LeaseDuraton 00:00:05", "Failover:LeaseDuraton: is not a setting")]
    [InlineData("serve --Failover:WarmUp=false --membr n1", "Unknown option --membr.")]
    [InlineData("serve --members n1=a:1,N1=b:1", "--members: 'n1' is listed more than once.")]
    [InlineData("serve --join ,", "Failover:Join = '': contains no usable address")]
    [InlineData("serve --Failover:Join=", "Failover:Join = '': contains no usable address")]
    [InlineData("serve --http http://localhost:99999", "is not a valid listen URL")]
    [InlineData("serve --http http://localhost:8080/failover", "is not a valid listen URL")]
    [InlineData("serve --http https://127.0.0.1:0 --cert missing.crt", "--cert missing.crt: ")]
    [InlineData("serve --membr n1", "Did you mean --member?")]
    [InlineData("serve --members n1", "--members: 'n1' is not a member; use name=host:port")]
    [InlineData("serve --http 8080", "--http: '8080' is not a valid listen URL")]
    [InlineData("serve --settings missing.json", "--settings: there is no file 'missing.json'.")]
    [InlineData("serve --listen *:7101 --Failover:Members=a:1,b:1", "every voter needs a name")]
    [InlineData("serve --join 127.0.0.1:7101 --Failover:DataDirectory='data'", "the quotes are part of the value")]
    [InlineData("serve --member n9 --members n1=127.0.0.1:7101", "Failover:Member = 'n9': is not in Failover:Members: n1.")]
    [InlineData("serve --Failover:LeaseDuraton=00:00:05", "did you mean LeaseDuration?")]
    [InlineData("serve --members n1=a:1,n2=b:1,n3=c:1 --Failover:LeaseDuration=1", "3 settings cannot be used:")]
    [InlineData("serve --member n1 --members n1=a:1 --Failover:ClusterId=never-started", "Set --data to such a directory.")]
    [InlineData("serve --join 127.0.0.1:7101", "A joining member needs a data directory to become a voter.")]
    [InlineData("serve --listen 0.0.0.0:7101", "Other machines can reach this member at 0.0.0.0:7101, but no voters are configured.")]
    [InlineData("serve --Metrics:AllowAnonymous=perhaps", "Metrics:AllowAnonymous = 'perhaps': must be true or false.")]
    [InlineData("serve --Health:WaitForVoterLinks=yes", "Health:WaitForVoterLinks = 'yes': must be true or false.")]
    [InlineData("serve --audit-file .", "--audit-file = '.': must name a file")]
    [InlineData("serve --AuditTrail:File=logs/", "AuditTrail:File = 'logs/': must name a file")]
    [InlineData("serve --audit-file ~/audit.jsonl", "--audit-file = '~/audit.jsonl': '~' is not expanded")]
    [InlineData("serve --Operators=me", "Unknown option --Operators.")]
    [InlineData("serve --Operators:alice=secret", "Operators:alice is not valid: a token needs at least 16 ASCII characters")]
    [InlineData("serve --Operators:alice=0123456789abcdef --Viewers:bob=0123456789abcdef", "Viewers:bob has the same name or token as another user")]
    public async Task Invalid_settings_exit_with_2_and_are_named(string line, string message)
    {
        var tool = new Tool();

        Assert.Equal(2, await tool.RunAsync(line.Split(' ')));

        Assert.Contains(message, tool.Error.Text, StringComparison.Ordinal);
        Assert.Contains(message, Assert.Single(tool.ServiceErrors), StringComparison.Ordinal);
    }

    /// <summary>As in the manual, certificates from the CLI serve both the cluster port and HTTPS.</summary>
    [Fact]
    public async Task Viewers_can_read_and_operators_can_send_commands()
    {
        Assert.Equal(0, await new Tool().RunAsync("certs", "n1=127.0.0.1", "--out", _folder.FullName));
        var settings = _folder.PathOf("settings.json");
        var folder = _folder.FullName.Replace('\\', '/');
        await File.WriteAllTextAsync(
            settings,
            $$"""
            {
              "Operators": { "alice": "{{AliceToken}}" },
              "Viewers": { "monitor": "{{MonitorToken}}" },
              "Failover": { "Tls": { "Certificate": "{{folder}}/n1.crt", "Key": "{{folder}}/n1.key", "Authority": "{{folder}}/ca.crt" } }
            }
            """,
            Cancelled);
        using var stop = new CancellationTokenSource();
        var voter = new Tool();
        using var port = new ReservedPort();
        var url = $"https://127.0.0.1:{port.Number}";
        var run = voter.RunUntilAsync(stop.Token, ["serve", .. Place, "--settings", settings, "--http", url]);

        string[] to = ["--server", url, "--cacert", _folder.PathOf("ca.crt"), "--token"];
        string[] drain = ["drain", "n1", "--reason", "a test", "--yes"];
        await JoinedAsync([.. to, AliceToken]);
        Assert.Equal(0, await new Tool().RunAsync([.. drain, .. to, AliceToken]));
        Assert.Equal(0, await new Tool().RunAsync(["members", .. to, MonitorToken]));
        Assert.Equal(1, await new Tool().RunAsync([.. drain, .. to, MonitorToken]));
        Assert.Equal(1, await new Tool().RunAsync(["members", .. to, "somebody-elses-token"]));
        Assert.Equal("", voter.Error.Text);

        var trail = new Tool();
        await trail.RunAsync(["audit", "list", .. to, MonitorToken]);
        Assert.Contains("alice", trail.Out.Text, StringComparison.Ordinal);

        await stop.CancelAsync();
        await run;
    }

    [Fact]
    public async Task A_policy_in_the_settings_and_an_unexpanded_token_are_reported_as_ignored()
    {
        using var stop = new CancellationTokenSource();
        var voter = new Tool();
        string[] ignored = ["--Failover:Elections:tenant:Promotion:Policy=operator-approved", "--token", "${FAILOVER_ADMIN_TOKEN}"];
        var run = voter.RunUntilAsync(stop.Token, ["serve", .. Place, "--http=http://127.0.0.1:0", "--Failover:WarmUp=false", .. ignored]);

        await voter.Out.WaitForAsync("Applications join with");
        await stop.CancelAsync();
        await run;

        Assert.Contains("Failover:Elections:tenant:Promotion is ignored by serve", voter.Error.Text, StringComparison.Ordinal);
        Assert.Contains("--token is ignored: it refers to a variable", voter.Error.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Only_configured_users_have_access()
    {
        using var stop = new CancellationTokenSource();
        var voter = new Tool();
        using var port = new ReservedPort();
        var url = $"http://127.0.0.1:{port.Number}";
        var run = voter.RunUntilAsync(stop.Token, ["serve", .. Place, "--http", url]);
        await voter.Error.WaitForAsync("reject all requests, because no operator is configured.");

        var stranger = new Tool();
        Assert.Equal(1, await stranger.RunAsync("status", "--server", url));
        Assert.Contains("authentication is required", stranger.Error.Text, StringComparison.Ordinal);

        var mistaken = new Tool();
        Assert.Equal(1, await mistaken.RunAsync("status", "--server", url, "--token", AliceToken));
        Assert.Contains("the token was rejected", mistaken.Error.Text, StringComparison.Ordinal);
        Assert.Contains("Check the token in --token", mistaken.Error.Text, StringComparison.Ordinal);

        await stop.CancelAsync();
        await run;
    }

    [Theory]
    [InlineData(Silence, MonitorToken, "failover_voters_failure_tolerance{")]
    [InlineData("--anonymous", null, "failover_voters_failure_tolerance{")]
    [InlineData("--Metrics:AllowAnonymous=true", null, "failover_voters_failure_tolerance{")]
    [InlineData(Silence, null, "A token is required.")]
    [InlineData(Silence, AliceToken, "The token was rejected.")]
    public async Task Metrics_need_a_viewers_access(string option, string? token, string expected)
    {
        using var stop = new CancellationTokenSource();
        using var port = new ReservedPort();
        var (voter, url) = (new Tool(), $"http://127.0.0.1:{port.Number}");
        string[] settings = [$"--Viewers:monitor={MonitorToken}", "--Failover:WarmUp=false", option];
        var run = voter.RunUntilAsync(stop.Token, ["serve", .. Place, "--http", url, .. settings]);
        await voter.Out.WaitForAsync("Applications join with");
        using var prometheus = new HttpClient();
        prometheus.DefaultRequestHeaders.Authorization = token is null ? null : new AuthenticationHeaderValue("Bearer", token);

        using var response = await prometheus.GetAsync(new Uri($"{url}/metrics"), Cancelled);
        var text = await response.Content.ReadAsStringAsync(Cancelled);
        await stop.CancelAsync();
        await run;

        Assert.Contains(expected, text, StringComparison.Ordinal);
        var isAdmitted = expected.StartsWith("failover_", StringComparison.Ordinal);
        Assert.Equal(isAdmitted ? HttpStatusCode.OK : HttpStatusCode.Unauthorized, response.StatusCode);
    }

    [Fact]
    public async Task The_token_and_certificate_options_work_and_the_addresses_are_printed()
    {
        Assert.Equal(0, await new Tool().RunAsync("certs", "n1=127.0.0.1", "--out", _folder.FullName));
        using var stop = new CancellationTokenSource();
        var voter = new Tool();
        using var port = new ReservedPort();
        var url = $"https://127.0.0.1:{port.Number}";
        string[] certificate = ["--cert", _folder.PathOf("n1.crt"), "--key", _folder.PathOf("n1.key")];
        var run = voter.RunUntilAsync(
            stop.Token, ["serve", .. Place, .. certificate, "--http", url, "--token", AliceToken, "--Failover:ClusterId", "shop"]);

        await voter.Out.WaitForAsync($"Applications join with: Failover__ClusterId=shop Failover__Join=n1=127.0.0.1:{_port.Number}");
        Assert.Contains($"Dashboard: {url}/failover/", voter.Out.Text, StringComparison.Ordinal);
        string[] status = ["status", "--timeout", "1m", "--server", url, "--cacert", _folder.PathOf("ca.crt")];
        Assert.Equal(0, await new Tool().RunAsync([.. status, "--token", AliceToken]));
        Assert.Equal(1, await new Tool().RunAsync(status));
        Assert.Equal("", voter.Error.Text);

        await stop.CancelAsync();
        await run;
    }

    [Fact]
    public async Task Options_without_an_effect_cause_a_warning_and_a_client_at_the_cluster_port_gets_the_reason()
    {
        using var stop = new CancellationTokenSource();
        var voter = new Tool();
        string[] ignored = ["--token", "short", "--cert", "n1.crt", "--cacert", "ca.crt", "--timeout", "5s"];
        var run = voter.RunUntilAsync(stop.Token, ["serve", .. Place, "--http", "http://127.0.0.1:0", .. ignored]);

        await voter.Out.WaitForAsync("Applications join with");
        Assert.All(ignored.Chunk(2), option => Assert.Contains($"{option[0]} is ignored", voter.Error.Text, StringComparison.Ordinal));
        foreach (var scheme in new[] { "http", "https" })
        {
            var client = new Tool();
            Assert.Equal(3, await client.RunAsync("status", "--timeout", "1h", "--server", $"{scheme}://127.0.0.1:{_port.Number}"));
            Assert.Contains("not its cluster port", client.Error.Text, StringComparison.Ordinal);
        }

        await stop.CancelAsync();
        await run;
    }

    /// <summary>In a process with an empty home directory, because Kestrel would use a development certificate.</summary>
    [Fact]
    public async Task Https_without_a_certificate_is_a_usage_error()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Only on Linux is the development certificate in the home directory.");

        var (exitCode, output) = await ToolProcess.RunAsync(["serve", .. Place, "--http", "https://127.0.0.1:0"], ("HOME", _folder.FullName));

        Assert.True(exitCode == 2, output);
        Assert.StartsWith("failover: An https address needs a certificate", output, StringComparison.Ordinal);
    }

    /// <summary>An invalid setting is appended, so that the member reports all errors instead of starting.</summary>
    [Fact]
    public async Task The_help_examples_have_valid_settings()
    {
        foreach (var example in new Cli.Commands.ServeCommand().Examples)
        {
            var tool = new Tool();

            Assert.Equal(2, await tool.RunAsync([.. example.Line.Split(' '), "--Failover:WarmUp=maybe"]));

            Assert.Equal("Failover:WarmUp = 'maybe': must be true or false.", Assert.Single(tool.ServiceErrors));
        }
    }

    private static async Task JoinedAsync(string[] to)
    {
        while (await new Tool().RunAsync(["health", .. to]) != 0)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(50), TimeProvider.System, Cancelled);
        }
    }
}
