using System.Text.RegularExpressions;
using Failover.Chaos.CommandLine;
using Failover.Chaos.Rounds;

namespace Failover.Chaos;

/// <summary>Runs the README's chaos command, with time for only one kill.</summary>
public sealed partial class KillLeaderTests(ITestOutputHelper output) : IDisposable
{
    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("failover-chaos-report-");

    [Fact]
    public async Task When_the_leader_is_killed_another_member_takes_over()
    {
        Requires.Linux("the /proc files that the checks use");
        using var console = new StringWriter();
        var report = Path.Combine(_directory.FullName, "report");

        // Without --fault, this seed selects five members and two approvals.
        string[] arguments = ["--fault", "KillLeader", "--minutes", "0.001", "--seed", "2", "--report", report];
        var exitCode = await ChaosCommand.RunAsync(arguments, console, console);

        var text = console.ToString();
        output.WriteLine(text);
        Assert.Equal(ExitCode.Success, exitCode);
        Assert.StartsWith("Signals, seed 2: 3 members, automatic promotion, no operators\n", text, StringComparison.Ordinal);
        var kill = Assert.Single(Kill().Matches(text));
        Assert.NotEqual(kill.Groups["victim"].Value, kill.Groups["successor"].Value);
        Assert.All(RoundResult.AlwaysChecked, check => Assert.Contains(check, text, StringComparison.Ordinal));
        Assert.DoesNotContain("failpoint", text, StringComparison.Ordinal);
        var markdown = await File.ReadAllTextAsync($"{report}.md", TestContext.Current.CancellationToken);
        Assert.Contains("| failpoint reached |", markdown, StringComparison.Ordinal);
    }

    public void Dispose() => _directory.Delete(recursive: true);

    [GeneratedRegex(@"KillLeader \((?<victim>n\d)\): (?<successor>n\d) leads in term \d+, after \d+ ms without a leader")]
    private static partial Regex Kill();
}
