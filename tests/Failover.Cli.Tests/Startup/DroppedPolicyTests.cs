using System.Text.Json;
using Failover.Testing;
using static Failover.Cli.Tests.Startup.PrintedAdvice;

namespace Failover.Cli.Tests.Startup;

/// <summary>A shell allows no hyphen or dot in a variable's name, so a user of <c>failover run</c> writes an underscore.</summary>
public sealed class DroppedPolicyTests : ProcessTests
{
    private const string Approved = "Promotion:Policy=operator-approved";
    private const string Dropped = "would be ignored";

    /// <summary>An invalid setting, with which a member that has passed the check stops instead of starting.</summary>
    private const string Stop = "--Failover:WarmUp=maybe";

    private readonly TempDirectory _folder = new();
    private readonly ReservedPort _port = new();
    private readonly ReservedPort _http = new();

    private string[] Voter => ["--member=n1", $"--members=n1=127.0.0.1:{_port.Number}", $"--data={_folder.PathOf("data")}"];

    protected override void CleanUp()
    {
        _http.Dispose();
        _port.Dispose();
        _folder.Dispose();
    }

    [Theory]
    [InlineData(Dropped, "nightly-report", $"nightly_report:{Approved}")]
    [InlineData(Dropped, "nightly.report", $"NIGHTLY_REPORT:{Approved}")]
    [InlineData(Dropped, "eu_1.nightly-report", $"eu_1_nightly_report:{Approved}")]
    [InlineData(Dropped, "nightly-report", "nightly_report:Promotion:Approvals=2")]
    [InlineData(Dropped, "nightly-report", $"nightly_report:{Approved}", "nightly-report:Promotion:Approvals=2")]
    [InlineData("WarmUp", "nightly-report", $"nightly_report:{Approved}", "nightly-report:Promotion:Policy=automatic")]
    [InlineData("WarmUp", "nightly-report", "nightly_report:Priority=1", "nightly_report:Promotion:Policy=")]
    [InlineData("WarmUp", "nightly-report", $"nightly.report:{Approved}", $"nightly_reports:{Approved}", $"nightly:{Approved}")]
    [InlineData("WarmUp", "nightly_report", $"nightly-report:{Approved}")]
    [InlineData("WarmUp", "nightly_report", $"nightly_report:{Approved}")]
    public async Task Only_a_policy_for_the_name_with_underscores_fails_the_start(string expected, string election, params string[] settings)
    {
        var tool = new Tool();
        var arguments = settings.Select(setting => $"--Failover:Elections:{setting}");

        Assert.Equal(2, await tool.RunAsync(["run", election, .. Voter, .. arguments, Stop, "--", .. ToolProcess.Worker]));

        Assert.Contains(expected, tool.Error.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_policy_option_counts_as_the_elections_own_policy()
    {
        var tool = new Tool();
        string[] options = [.. Voter, $"--Failover:Elections:nightly_report:{Approved}", "--policy=automatic", Stop];

        await tool.RunAsync(["run", "nightly-report", .. options, "--", .. ToolProcess.Worker]);

        Assert.Equal("Failover:WarmUp = 'maybe': must be true or false.", Assert.Single(tool.ServiceErrors));
    }

    [Fact]
    public async Task A_policy_that_moves_to_the_settings_file_applies_with_its_approvals()
    {
        var (exitCode, error) = await ToolProcess.RunAsync(
            ["run", "nightly-report", .. Voter, Stop, "--", .. ToolProcess.Worker],
            ("Failover__Elections__nightly_report__Promotion__Policy", "operator-approved"),
            ("Failover__Elections__nightly_report__Promotion__Approvals", "2"));
        Assert.Equal(2, exitCode);
        Assert.DoesNotContain("--policy", error, StringComparison.Ordinal);
        var section = Find(error, @"into the settings file \(appsettings.json or --settings\), under (\S+)\.\s");
        var settings = new Dictionary<string, object> { [section] = new { Promotion = new { Policy = "operator-approved", Approvals = 2 } } };
        await File.WriteAllTextAsync(_folder.PathOf("settings.json"), JsonSerializer.Serialize(settings), TestContext.Current.CancellationToken);

        var url = $"http://127.0.0.1:{_http.Number}";
        using var wrapper = ToolProcess.Start(
        [
            .. ToolProcess.Cli, "run", "nightly-report", .. Voter, $"--settings={_folder.PathOf("settings.json")}", $"--http={url}",
            "--anonymous", "--Logging:LogLevel:Default=None", "--", .. ToolProcess.Cli, "--version",
        ]);
        try
        {
            await Eventually.TrueAsync("the policy with two approvals does not apply", async () =>
            {
                var client = new Tool();
                await client.RunAsync("policy", "show", "nightly-report", $"--server={url}");
                return client.Out.Text.Contains("operator-approved, 2 approvals", StringComparison.Ordinal);
            });
        }
        finally
        {
            ToolProcess.KillWrapper(wrapper);
            await wrapper.WaitForExitAsync(TestContext.Current.CancellationToken);
        }
    }
}
