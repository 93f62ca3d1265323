using System.Net;
using System.Net.Sockets;
using Failover.Testing;

namespace Failover.Cli.Tests.Commands;

/// <summary>A settings file that was written for the program of <c>failover run</c>.</summary>
public sealed class SettingsFileTests : ProcessTests
{
    private readonly TempDirectory _folder = new();
    private readonly ReservedPort _port = new();

    private string SettingsFile => _folder.PathOf("appsettings.json");

    private string[] Run =>
    [
        "run", "jobs", "--settings", SettingsFile, "--member=n1", $"--members=n1=127.0.0.1:{_port.Number}", "--data", _folder.PathOf("data"),
        "--Logging:LogLevel:Default=None", "--Failover:WarmUp=false",
    ];

    private static CancellationToken Cancelled => TestContext.Current.CancellationToken;

    protected override void CleanUp()
    {
        _port.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task The_http_option_overrides_Kestrels_endpoints_and_other_sections_still_apply()
    {
        using var program = new TcpListener(IPAddress.Loopback, 0);
        program.Start();
        await File.WriteAllTextAsync(
            SettingsFile,
            $$"""
            {
              "Kestrel": {
                "Endpoints": { "Web": { "Url": "https://{{program.LocalEndpoint}}" } },
                "EndpointDefaults": { "Protocols": "Http2" },
                "Certificates": { "Default": { "Path": "missing.pfx" } }
              },
              "Metrics": { "AllowAnonymous": true }
            }
            """,
            Cancelled);
        using var wrapper = ToolProcess.Start([.. ToolProcess.Cli, .. Run, "--http=http://127.0.0.1:0", "--", .. ToolProcess.Worker, "idle"]);
        try
        {
            var line = await wrapper.StandardError.ReadLineAsync(Cancelled).SoonAsync();
            while (line?.Contains("no operator is configured", StringComparison.Ordinal) == true)
            {
                line = await wrapper.StandardError.ReadLineAsync(Cancelled).SoonAsync();
            }

            Assert.True(line?.StartsWith("Dashboard: http://127.0.0.1:", StringComparison.Ordinal), line);
            using var client = new HttpClient(new SocketsHttpHandler { UseProxy = false });
            using var metrics = await client.GetAsync(new Uri(new Uri(line!.Split(' ')[1]), "/metrics"), Cancelled);
            Assert.Equal(HttpStatusCode.OK, metrics.StatusCode);
        }
        finally
        {
            wrapper.Kill();
            await wrapper.WaitForExitAsync(Cancelled);
        }
    }

    [Theory]
    [InlineData("""{ "Operators": "all" }""", "Operators is")]
    [InlineData("""{ "Viewers": { "Count": 3 } }""", "Viewers:Count is")]
    [InlineData("""{ "Logging": { "LogLevel": { "Shop": "Verbose" } } }""", "Logging:LogLevel:Shop is")]
    [InlineData("""{ "Failover": { "Retries": 3 } }""", "Failover:Retries is")]
    [InlineData("""{ "Metrics": { "AllowAnonymous": "local" } }""", "Metrics:AllowAnonymous is")]
    public async Task An_error_names_the_file_that_caused_it(string content, string subject)
    {
        await File.WriteAllTextAsync(SettingsFile, content, Cancelled);
        var tool = new Tool();

        Assert.Equal(2, await tool.RunAsync([.. Run, "--", ToolProcess.DotNet]));

        Assert.Contains($"{subject} set in {SettingsFile}", Assert.Single(tool.ServiceErrors), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""{ "Join": "n1:7101" }""", "Join", "Join")]
    [InlineData("""{ "join": [ "n1" ] }""", "join:0", "Join")]
    [InlineData("""{ "Members": { "n1": "n1:7101" }, "Failover": { "Member": "n1" } }""", "Members:n1", "Members")]
    [InlineData("""{ "Failovr": { "Join": "n1:7101,n2:7101" } }""", "Failovr:Join", "Join")]
    [InlineData("""{ "Failover__Join": "n1:7101" }""", "Failover__Join", "Join")]
    public async Task Voters_outside_the_Failover_section_are_rejected_with_the_fix(string content, string key, string setting)
    {
        await File.WriteAllTextAsync(SettingsFile, content, Cancelled);
        string[][] commands =
            [["serve", "--settings", SettingsFile], ["run", "jobs", "--settings", SettingsFile, "--", ToolProcess.DotNet]];
        foreach (var command in commands)
        {
            var tool = new Tool();

            Assert.Equal(2, await tool.RunAsync(command));

            var error = Assert.Single(tool.ServiceErrors);
            Assert.Contains($"{SettingsFile} sets '{key}' outside the \"Failover\" section", error, StringComparison.Ordinal);
            Assert.Contains($$"""{ "Failover": { "{{setting}}": ... } }""", error, StringComparison.Ordinal);
        }
    }

    /// <summary>An invalid setting is appended, so that the member reports all errors instead of starting.</summary>
    [Theory]
    [InlineData("""{ "Members": [ "cache:6379" ], "Failover": { "Join": "127.0.0.1:7101" } }""", "--grace=1s")]
    [InlineData("""{ "Members": [ "cache:6379" ] }""", "--join=127.0.0.1:7101")]
    public async Task The_program_may_have_its_own_setting_with_such_a_name(string content, string option)
    {
        await File.WriteAllTextAsync(SettingsFile, content, Cancelled);
        var tool = new Tool();

        await tool.RunAsync("run", "jobs", "--settings", SettingsFile, option, "--Failover:WarmUp=maybe", "--", ToolProcess.DotNet);

        Assert.Equal("Failover:WarmUp = 'maybe': must be true or false.", Assert.Single(tool.ServiceErrors));
    }

    [Fact]
    public async Task A_list_of_the_program_without_addresses_is_not_taken_for_the_voters()
    {
        await File.WriteAllTextAsync(SettingsFile, """{ "Club": { "Members": [ "alice" ] } }""", Cancelled);
        var tool = new Tool();

        await tool.RunAsync("run", "jobs", "--settings", SettingsFile, "--", ToolProcess.DotNet);

        Assert.StartsWith("Failover:Join = (not set)", Assert.Single(tool.ServiceErrors), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Misplaced_voters_in_the_working_directorys_file_are_rejected()
    {
        await File.WriteAllTextAsync(SettingsFile, """{ "Join": "n1:7101" }""", Cancelled);

        var (exitCode, _, error) = await ToolProcess.FinishAsync(
            ToolProcess.Start([.. ToolProcess.Cli, "run", "jobs", "--", ToolProcess.DotNet], _folder.FullName));

        Assert.True(exitCode == 2, error);
        Assert.Contains("appsettings.json sets 'Join' outside", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_syntax_error_has_its_position()
    {
        await File.WriteAllTextAsync(SettingsFile, "{ \"Failover\": {\n  \"ClusterId\": \"shop\"\n  \"Member\": \"n1\"\n} }", Cancelled);
        var tool = new Tool();

        Assert.Equal(2, await tool.RunAsync("serve", "--settings", SettingsFile));

        var error = Assert.Single(tool.ServiceErrors);
        Assert.EndsWith($"'{SettingsFile}'. Invalid JSON at line 3, position 3.", error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("appsettings.json", "serve")]
    [InlineData("appsettings.Production.json", "serve")]
    [InlineData("other.json", "serve --settings other.json")]
    [InlineData("appsettings.json", "run jobs --output json -- dotnet")]
    public async Task A_syntax_error_does_not_print_the_tokens_that_follow_it(string file, string line)
    {
        const string Content = """{ "Failover": { "Member": n1 }, "Operators": { "anna": "s3cret" } }""";
        await File.WriteAllTextAsync(_folder.PathOf(file), Content, Cancelled);

        var (exitCode, output, error) = await ToolProcess.FinishAsync(
            ToolProcess.Start([.. ToolProcess.Cli, .. line.Split(' ')], _folder.FullName, ("DOTNET_ENVIRONMENT", "Production")));

        Assert.True(exitCode == 2, error);
        Assert.DoesNotContain("s3cret", output + error, StringComparison.Ordinal);
        Assert.Contains(file, error, StringComparison.Ordinal);
        Assert.Contains("Invalid JSON at line 1, position 28.", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_duplicate_key_is_named()
    {
        await File.WriteAllTextAsync(SettingsFile, """{ "Failover": { "Member": "n1", "Member": "n2" } }""", Cancelled);
        var tool = new Tool();

        Assert.Equal(2, await tool.RunAsync("serve", "--settings", SettingsFile));

        Assert.Contains("'Failover:Member'", Assert.Single(tool.ServiceErrors), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_file_is_not_blamed_for_a_value_that_the_command_line_overrides()
    {
        await File.WriteAllTextAsync(SettingsFile, """{ "Metrics": { "AllowAnonymous": true } }""", Cancelled);
        var tool = new Tool();

        Assert.Equal(2, await tool.RunAsync([.. Run, "--Metrics:AllowAnonymous=local", "--", ToolProcess.DotNet]));

        Assert.Equal("Metrics:AllowAnonymous = 'local': must be true or false.", Assert.Single(tool.ServiceErrors));
    }
}
