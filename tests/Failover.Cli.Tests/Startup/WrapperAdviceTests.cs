using Failover.Cli.Tests.Running;
using Failover.Testing;
using static Failover.Cli.Tests.Startup.PrintedAdvice;

namespace Failover.Cli.Tests.Startup;

/// <summary>A user of <c>failover run</c> follows each startup error as printed, until the program runs.</summary>
public sealed class WrapperAdviceTests : ProcessTests
{
    /// <summary>A cluster that has no default directory yet, whatever ran under this account before.</summary>
    private readonly string _cluster = $"advice-{Guid.NewGuid():N}";
    private readonly TempDirectory _folder = new();
    private readonly ReservedPort _port = new();

    private string[] Voter => ["--member=n1", $"--members=n1=127.0.0.1:{_port.Number}", $"--data={_folder.PathOf("data")}"];

    protected override void CleanUp()
    {
        _port.Dispose();
        _folder.Dispose();
    }

    /// <summary>The variable is meant for the program, so it must not turn the wrapper into a trial.</summary>
    [Theory]
    [InlineData("ASPNETCORE_ENVIRONMENT")]
    [InlineData("DOTNET_ENVIRONMENT")]
    public async Task The_only_voter_is_asked_for_its_address_and_its_directory_even_in_development(string variable)
    {
        var development = (variable, "Development");
        var alone = RunAlone(await FailAsync([], development), _port);

        var option = Find(await FailAsync(alone, development), @"Set (\S+) to such a directory");

        await AssertLeadsAsync([.. alone, option, _folder.PathOf("volume")], development);
    }

    [Fact]
    public async Task A_wrapper_that_sets_a_policy_leads()
    {
        string[] options = [.. Voter, "--automatic-handover=true"];

        var policy = Find(await FailAsync(options), @"Set (\S+ to \S+) or").Split(" to ");

        await AssertLeadsAsync([.. options, .. policy]);
    }

    [Fact]
    public async Task A_wrapper_with_the_printed_certificates_leads()
    {
        string[] options = [.. Voter, $"--listen=0.0.0.0:{_port.Number}"];

        var certificates = await CreateCertificatesAsync(await FailAsync(options), _folder.PathOf("certs"));

        await AssertLeadsAsync([.. options, .. certificates]);
    }

    [Fact]
    public async Task A_list_in_quotes_is_the_only_error()
    {
        var error = await FailAsync([], ("Failover__Join", "\"127.0.0.1:7101\""));

        Assert.StartsWith("failover: Failover:Join = '\"127.0.0.1:7101\"': the quotes are part of the value.", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_variable_that_conflicts_with_a_file_names_the_file_and_an_option_still_overrides_it()
    {
        await File.WriteAllTextAsync(
            _folder.PathOf("appsettings.json"),
            """{ "Failover": { "Members": { "n7": "127.0.0.1:7107" } } }""",
            TestContext.Current.CancellationToken);

        var error = await FailAsync([], ("Failover__Members", "n1=127.0.0.1:7101"));

        Assert.Contains("Failover:Members:n7 is set in ", error, StringComparison.Ordinal);
        await AssertLeadsAsync(Voter);
    }

    private async Task<string> FailAsync(string[] options, params (string Name, string Value)[] variables)
    {
        var (exitCode, _, error) = await RunAsync(options, variables);
        Assert.True(exitCode == 2, error);
        return error;
    }

    private async Task AssertLeadsAsync(string[] options, params (string Name, string Value)[] variables)
    {
        var (exitCode, output, log) = await RunAsync(options, variables);
        Assert.True(exitCode == 0, log);
        Assert.StartsWith("[jobs][1]", output, StringComparison.Ordinal);
    }

    private Task<(int ExitCode, string Output, string Error)> RunAsync(string[] options, (string Name, string Value)[] variables) =>
        ToolProcess.FinishAsync(ToolProcess.Start(
            [
                .. ToolProcess.Cli, "run", "jobs", "--on-exit=stop", $"--Failover:ClusterId={_cluster}", "--Failover:WarmUp=false",
                RunCluster.LongLease, .. options, "--", .. ToolProcess.Worker, "show", "0",
            ],
            _folder.FullName,
            variables));
}
