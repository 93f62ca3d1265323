using System.Runtime.Versioning;
using Failover.Cli.Running;
using Failover.Testing;

namespace Failover.Cli.Tests.Running;

/// <summary>The command line of <c>failover run</c>, and what its program inherits.</summary>
public sealed class RunTests : ProcessTests
{
    private static readonly string Shell = OperatingSystem.IsWindows() ? "cmd" : "sh";

    private readonly TempDirectory _folder = new();

    protected override void CleanUp() => _folder.Dispose();

    [Theory]
    [InlineData("run jobs", "The program is missing.")]
    [InlineData("run jobs --", "The program is missing.")]
    [InlineData("run -- sh", "The election is missing.")]
    [InlineData("run -- sh -c true", "The election is missing.")]
    [InlineData("run jobs sh work.sh", "Unexpected argument: sh. Put -- before the program.")]
    [InlineData("run jobs python3 -u work.py", "Unexpected argument: python3. Put -- before the program.")]
    [InlineData("run a/b -- sh", "<election>: 'a/b' is not a valid name")]
    [InlineData("run jobs --grase 5s -- sh", "Did you mean --grace?")]
    [InlineData("run jobs --grace 2h -- sh", "--grace: '2h' is not valid")]
    [InlineData("run jobs --policy manual -- sh", "--policy: 'manual' is not valid")]
    [InlineData("run jobs --policy automatic-within-limits -- sh", "needs a limit")]
    [InlineData("run jobs -- sh", "Pass the addresses of the voters in --join, or list all voters in --members. Without --settings,")]
    [InlineData("run jobs -- sh", "it can be the only voter: --member local --members local=127.0.0.1:7101")]
    [InlineData("run jobs --member n1 -- sh", "list all voters in --members, including this one.")]
    [InlineData("run jobs --automatic-handover true -- sh", "Set --policy to operator-approved")]
    [InlineData("run jobs --Failover:Elections:jobs:Promotion:Approvals=2 -- sh", "Set --policy to operator-approved")]
    [InlineData("run jobs -- no-such-program", "The program 'no-such-program' cannot be run: it is not in PATH.")]
    [InlineData("run jobs -- ./no-such-program", "cannot be run: the file does not exist.")]
    [InlineData("run jobs -- /", "cannot be run: it is a directory.")]
    [InlineData("run jobs -- ~/server", "'~' is not expanded")]
    [InlineData("run jobs -- sh+work.sh", "pass the program and each argument separately")]
    [InlineData("run jobs --Failover:Witness=true -- sh", "a witness never leads")]
    [InlineData("run jobs --Failover:Elections:jobs:ProgressTimeout=00:01:00 -- sh", "a program cannot report progress")]
    [InlineData("run --Failover:LeaseDuraton 00:00:05 jobs -- sh", "did you mean LeaseDuration?")]
    public async Task Bad_input_is_a_usage_error_that_names_the_cause(string line, string message)
    {
        var tool = new Tool();
        var words = line.Replace("-- sh", $"-- {Shell}", StringComparison.Ordinal).Split(' ');

        Assert.Equal(2, await tool.RunAsync([.. words.Select(word => word.Replace('+', ' '))]));

        Assert.Contains(message, tool.Error.Text, StringComparison.Ordinal);
    }

    [Theory]
    [UnsupportedOSPlatform("windows")]
    [InlineData("#!/bin/sh\n", UnixFileMode.UserRead, "chmod +x")]
    [InlineData("#!/bin/sh\r\n", UnixFileMode.UserRead | UnixFileMode.UserExecute, "Windows line endings")]
    [InlineData("#!/usr/bin/env python0\n", UnixFileMode.UserRead | UnixFileMode.UserExecute, "its interpreter 'python0' is not in PATH")]
    public async Task A_script_that_cannot_be_executed_is_rejected_at_startup(string content, UnixFileMode mode, string message)
    {
        Requires.Unix("shebang lines and execute permissions");
        var (tool, file) = (new Tool(), _folder.PathOf("server"));
        await File.WriteAllTextAsync(file, content, TestContext.Current.CancellationToken);
        File.SetUnixFileMode(file, mode);

        Assert.Equal(2, await tool.RunAsync("run", "jobs", "--", file));

        Assert.Contains(message, tool.Error.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("00:00:02")]
    [InlineData("00:00:02.100")]
    [InlineData("00:00:03")]
    [InlineData("00:00:04")]
    [InlineData("00:05:00")]
    public async Task The_default_margin_fits_the_lease_and_the_timeouts_fit_the_grace_period(string lease)
    {
        var tool = new Tool();

        // An invalid setting makes the member report all errors instead of starting.
        await tool.RunAsync(
            "run", "jobs", "--join=127.0.0.1:7101", "--grace=30m", $"--Failover:LeaseDuration={lease}", "--Failover:WarmUp=maybe", "--", Shell);

        Assert.Equal("Failover:WarmUp = 'maybe': must be true or false.", Assert.Single(tool.ServiceErrors));
    }

    [Theory]
    [InlineData("--policy=automatic")]
    [InlineData("--Failover:Elections:jobs:Promotion:Policy=automatic")]
    public async Task An_explicit_automatic_policy_allows_settings_for_approvals(string policy)
    {
        var tool = new Tool();

        await tool.RunAsync(
            "run", "jobs", "--join=127.0.0.1:7101", policy, "--automatic-handover=true", "--Failover:WarmUp=maybe", "--", Shell);

        Assert.Equal("Failover:WarmUp = 'maybe': must be true or false.", Assert.Single(tool.ServiceErrors));
    }

    [Theory]
    [InlineData("FAILOVER_TOKEN", true)]
    [InlineData("Operators__alice", true)]
    [InlineData("VIEWERS:monitor", true)]
    [InlineData("DOTNET_Operators__alice", true)]
    [InlineData("FAILOVER__TLS__PASSWORD", true)]
    [InlineData("Failover__Alerts__Webhook", true)]
    [InlineData("ASPNETCORE_Kestrel__Certificates__Default__Password", true)]
    [InlineData("NOTIFY_SOCKET", true)]
    [InlineData("FAILOVER_SERVERS", false)]
    [InlineData("Database__Main__Password", false)]
    [InlineData("OPERATORS_FILE", false)]
    public void Only_the_wrappers_secrets_are_private(string variable, bool isPrivate) =>
        Assert.Equal(isPrivate, ProgramEnvironment.IsPrivate(variable));

    [Theory]
    [InlineData(7)]
    [InlineData(0)]
    public async Task The_program_gets_its_arguments_and_variables_and_determines_the_exit_code(int expected)
    {
        using var port = new ReservedPort();
        var wrapper = ToolProcess.Start(
            [.. OnlyVoter(port), "--", .. ToolProcess.Worker, "show", $"{expected}", "a b", "", "--help", "--", "$HOME", "\"%PATH%\\", "é"],
            _folder.FullName,
            ("KEPT", "kept"),
            ("Operators__alice", "a-token-for-alice"));
        await wrapper.StandardInput.WriteLineAsync("input");

        var (exitCode, output, log) = await ToolProcess.FinishAsync(wrapper);

        Assert.True(exitCode == expected, log);
        Assert.Contains("problem\n", log, StringComparison.Ordinal);
        Assert.Equal("[a b][][--help][--][$HOME][\"%PATH%\\][é][jobs][1][n1][kept][][]", output);
    }

    /// <summary>If /bin/sh is bash, TMOUT would end the last resort's wait, and it would kill the program.</summary>
    [Fact]
    public async Task The_last_resort_inherits_no_variables()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "The test reads /proc.");

        // The program prints the environment of the shell whose last argument is the guardian's id.
        const string script = """
            for process in /proc/[0-9]*; do
                case $(tr '\0' ' ' <"$process/cmdline") in
                    *" last-resort $PPID ") echo "last resort: [$(tr '\0' ' ' <"$process/environ")]" ;;
                esac
            done 2>/dev/null
            echo "program: $TMOUT"
            """;
        using var port = new ReservedPort();
        var wrapper = ToolProcess.Start([.. OnlyVoter(port), "--", "sh", "-c", script], _folder.FullName, ("TMOUT", "900"));

        var (exitCode, output, log) = await ToolProcess.FinishAsync(wrapper);

        Assert.True(exitCode == 0, log);
        Assert.Equal("last resort: []\nprogram: 900\n", output);
    }

    /// <summary>The command line of a wrapper that is its own cluster, and exits with its program.</summary>
    internal static string[] OnlyVoter(ReservedPort port) =>
    [
        .. ToolProcess.Cli, "run", "jobs", "--member=n1", $"--members=n1=127.0.0.1:{port.Number}", "--data=data", "--on-exit=stop",
        RunCluster.LongLease, "--Failover:WarmUp=false",
    ];
}
