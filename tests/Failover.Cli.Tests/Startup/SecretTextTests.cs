using System.Security.Cryptography;
using System.Text;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace Failover.Cli.Tests.Startup;

/// <summary>A user passes a secret under a wrong name, or the content of a file instead of its path. No error may repeat it.</summary>
public sealed class SecretTextTests : ProcessTests
{
    private const string AsksForPath = "must be the path of a file";
    private const string Token = "the-token-of-alice";

    private readonly TempDirectory _folder = new();
    private readonly ReservedPort _port = new();

    private static CancellationToken Cancelled => TestContext.Current.CancellationToken;

    private string KeyFile => _folder.PathOf("n1.key");

    private string[] Voter =>
    [
        "--Failover:Member=n1", $"--Failover:Members:n1=127.0.0.1:{_port.Number}", $"--Failover:DataDirectory={_folder.PathOf("data")}",
        "--Failover:WarmUp=false",
    ];

    private string[] Tls =>
    [
        $"--Failover:Tls:Certificate={_folder.PathOf("n1.crt")}", $"--Failover:Tls:Key={KeyFile}",
        $"--Failover:Tls:Authority={_folder.PathOf("ca.crt")}",
    ];

    protected override void CleanUp()
    {
        _port.Dispose();
        _folder.Dispose();
    }

    [Theory]
    [InlineData("Key")]
    [InlineData("Certificate")]
    [InlineData("Authority")]
    public async Task An_application_does_not_repeat_a_key_in_any_form(string setting)
    {
        var pem = await CreateKeyAsync();
        using var rsa = RSA.Create(2048);
        using var curve = ECDsa.Create();
        curve.ImportFromPem(pem);
        string[] forms =
        [
            pem,
            pem.ReplaceLineEndings(@"\n"),
            pem.ReplaceLineEndings(" "),
            string.Join('\n', pem.Trim().Split('\n')[1..^1]),
            Base64(pem),
            Convert.ToBase64String(Encoding.UTF8.GetBytes($"Bag Attributes: none\n\n{pem}"), Base64FormattingOptions.InsertLineBreaks),
            Base64($"\n{pem}"),
            Base64($"\r\n{pem}"),
            Convert.ToBase64String(curve.ExportECPrivateKey()),
            Convert.ToBase64String(rsa.ExportRSAPrivateKey()),
            rsa.ExportPkcs8PrivateKeyPem(),
        ];

        foreach (var text in forms)
        {
            AssertHidden(text, AsksForPath, await FailAsync($"--Failover:Tls:{setting}={text}"));
            AssertHidden(text, "Remove them", await FailAsync($"--Failover:Tls:{setting}=\"{text}\""));
            AssertHidden(text, "is not a setting", await FailAsync($"--Failover:Tls:{setting}Text={text}"));
        }
    }

    [Fact]
    public async Task An_application_that_saves_the_key_in_a_file_leads()
    {
        var pem = await CreateKeyAsync();
        Assert.Contains("Save the PEM text in a file", await FailAsync($"--Failover:Tls:Key={pem}"), StringComparison.Ordinal);

        await File.WriteAllTextAsync(_folder.PathOf("saved.key"), pem, Cancelled);
        using var host = Build($"--Failover:Tls:Key={_folder.PathOf("saved.key")}");
        await host.StartAsync(Cancelled);

        await host.Services.GetRequiredKeyedService<ILeaderElection>("jobs").WaitForLeadershipAsync(Cancelled).SoonAsync();
        await host.StopAsync(Cancelled);
    }

    [Fact]
    public async Task A_missing_file_with_a_long_path_is_still_named()
    {
        await CreateKeyAsync();
        var path = $"/var/lib/docker/volumes/{new string('a', 64)}/MAIN/{new string('B', 64)}/key";

        Assert.Contains($"Key = '{path}': Could not find", await FailAsync($"--Failover:Tls:Key={path}"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("MC4CAQAwBQYDK2VwBCIEI", true)]
    [InlineData("MIACAQMwgAYJKoZIhvcNA", true)]
    [InlineData("EU/MEDIA/customers/", false)]
    public async Task A_long_group_key_is_not_taken_for_a_private_key(string beginning, bool isPrivateKey)
    {
        await using var member = await FakeMember.StartAsync();
        var tool = new Tool(member);

        await tool.RunAsync("explain", "tenant", "--key", beginning.PadRight(80, 'a'));

        Assert.Equal(isPrivateKey, tool.Error.Text.Contains(AsksForPath, StringComparison.Ordinal));
    }

    /// <summary>In a process, whose output includes the log.</summary>
    [Theory]
    [InlineData("serve --Failover:Tls:Key=TEXT", AsksForPath)]
    [InlineData("serve --Failover__Tls__Key=TEXT", "Unknown option --Failover__Tls__Key")]
    [InlineData("serve --cert CERT --key TEXT", AsksForPath)]
    [InlineData("serve --cert TEXT", AsksForPath)]
    [InlineData("serve --Kestrel:Certificates:Default:Path=CERT --Kestrel:Certificates:Default:KeyPath=TEXT", AsksForPath)]
    [InlineData("serve --Kestrel:Certificates:Default:Path=TEXT", AsksForPath)]
    [InlineData("status --cert CERT --key TEXT", AsksForPath)]
    [InlineData("status --cert TEXT", AsksForPath)]
    [InlineData("status --cacert TEXT", AsksForPath)]
    [InlineData("context add lab --cert CERT --key TEXT", AsksForPath)]
    public async Task The_CLI_does_not_repeat_a_key(string line, string expected)
    {
        var pem = await CreateKeyAsync();
        var words = line.Replace("CERT", "{0}", StringComparison.Ordinal).Replace("TEXT", "{1}", StringComparison.Ordinal).Split(' ');
        string[] place = words[0] == "serve"
            ? [.. Voter, .. Tls, "--http=https://127.0.0.1:0"]
            : [$"--server=https://127.0.0.1:{_port.Number}"];

        foreach (var text in new[] { pem, Base64(pem) })
        {
            var given = words.Select(word => string.Format(null, word, _folder.PathOf("n1.crt"), text)).ToArray();
            string[] arguments = words[0] == "serve" ? ["serve", .. place, .. given[1..]] : [.. given, .. place];

            var (exitCode, output) = await ToolProcess.RunAsync(arguments, ("XDG_CONFIG_HOME", _folder.FullName), ("APPDATA", _folder.FullName));

            AssertHidden(text, expected, output);
            Assert.Equal(2, exitCode);
        }
    }

    [Theory]
    [InlineData("FAILOVER_CERT")]
    [InlineData("FAILOVER_KEY")]
    [InlineData("FAILOVER_CACERT")]
    public async Task The_CLI_does_not_repeat_a_key_from_a_variable(string variable)
    {
        var pem = await CreateKeyAsync();
        var variables = new Dictionary<string, string> { ["FAILOVER_CERT"] = _folder.PathOf("n1.crt"), ["FAILOVER_KEY"] = KeyFile };
        variables[variable] = pem;

        var (exitCode, output) = await ToolProcess.RunAsync(
            ["status", $"--server=https://127.0.0.1:{_port.Number}"], [.. variables.Select(pair => (pair.Key, pair.Value))]);

        AssertHidden(pem, AsksForPath, output);
        Assert.Equal(2, exitCode);
    }

    [Fact]
    public async Task The_CLI_does_not_repeat_the_tokens_of_a_settings_file()
    {
        var tool = new Tool();

        Assert.Equal(2, await tool.RunAsync("serve", "--settings", $$"""{ "Operators": { "alice": "{{Token}}" } }"""));

        AssertHidden(Token, AsksForPath, tool.Error.Text);
    }

    [Theory]
    [InlineData("Tls:CertificatePassword", "Tls:CertificatePassword: is not a setting")]
    [InlineData("Password", "Password: is not a setting; did you mean Tls:Password?")]
    [InlineData("Elections:jobs:Token", "Elections:jobs:Token: is not a setting")]
    [InlineData("Tokens:alice", "Tokens: is not a setting")]
    [InlineData("Alerts", "Alerts: is a section")]
    [InlineData("Tls:Password:Value", "Tls:Password: must be a single value")]
    public async Task An_application_names_a_wrong_setting_without_its_value(string key, string expected)
    {
        await CreateKeyAsync();

        AssertHidden(Token, $"Failover:{expected}", await FailAsync($"--Failover:{key}={Token}"));
    }

    /// <summary>Arguments are separated by a bar, because one of them contains a space.</summary>
    [Theory]
    [InlineData("serve|--Operators=SECRET", "Unknown option --Operators.")]
    [InlineData("serve|--Operators__admin=SECRET", "Unknown option --Operators__admin.")]
    [InlineData("serve|--Failover:Token=SECRET", "Failover:Token: is not a setting")]
    [InlineData("serve|Operators:admin=SECRET", "Unexpected argument: Operators:admin=…")]
    [InlineData("serve|--token SECRET", "Pass --token and its value as two arguments, or as --token=VALUE.")]
    [InlineData("run|jobs|--tokn=SECRET|--|sh", "Unknown option --tokn. Did you mean --token?")]
    [InlineData("run|jobs|Operators:admin=SECRET|--|sh", "Unexpected argument: Operators:admin=…")]
    [InlineData("status|--tokn=SECRET", "Unknown option --tokn. Did you mean --token?")]
    [InlineData("status|token=SECRET", "Unexpected argument: token=…")]
    [InlineData("status|--tokn:SECRET", "Unknown option --tokn.")]
    [InlineData("status|--tokn|SECRET", "Unknown option --tokn.")]
    [InlineData("explain|--tokn=SECRET", "Unknown option --tokn.")]
    [InlineData("explain|-token=SECRET", "Unknown option -token.")]
    [InlineData("explain|--tokn=SECRET|--|jobs", "Unknown option --tokn.")]
    [InlineData("balance|--tokn=SECRET", "Unknown option --tokn.")]
    [InlineData("members|move|--tokn|SECRET", "Unknown option --tokn.")]
    [InlineData("certs|--password=SECRET", "Unknown option --password.")]
    [InlineData("FAILOVER_TOKEN=SECRET|status", "FAILOVER_TOKEN=…")]
    public async Task The_CLI_names_an_unknown_option_without_its_value(string line, string expected)
    {
        var tool = new Tool();

        Assert.Equal(2, await tool.RunAsync(line.Replace("SECRET", Token, StringComparison.Ordinal).Split('|')));

        AssertHidden(Token, expected, tool.Error.Text);
        AssertHidden(Token, expected, Assert.Single(tool.ServiceErrors));
    }

    private static string Base64(string text) => Convert.ToBase64String(Encoding.UTF8.GetBytes(text));

    private static void AssertHidden(string secret, string expected, string output)
    {
        Assert.Contains(expected, output, StringComparison.Ordinal);
        Assert.All(
            secret.Chunk(16).Where(part => part.Length == 16),
            part => Assert.DoesNotContain(new string(part), output, StringComparison.Ordinal));
    }

    private async Task<string> CreateKeyAsync()
    {
        Assert.Equal(0, await new Tool { Clock = TimeProvider.System }.RunAsync("certs", "n1=127.0.0.1", "--out", _folder.FullName));
        return await File.ReadAllTextAsync(KeyFile, Cancelled);
    }

    /// <summary>Returns the error as an application prints it, with its inner exceptions.</summary>
    private async Task<string> FailAsync(string setting)
    {
        using var host = Build(setting);
        return (await Assert.ThrowsAsync<OptionsValidationException>(() => host.StartAsync(Cancelled))).ToString();
    }

    private IHost Build(string setting)
    {
        var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings { Args = [.. Voter, .. Tls, setting] });
        builder.Services.AddFailover(builder.Configuration.GetSection("Failover")).AddElection("jobs");
        return builder.Build();
    }
}
