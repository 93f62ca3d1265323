using Failover.Chaos.CommandLine;
using Failover.Chaos.Plans;

namespace Failover.Chaos.Tests;

public sealed class CommandLineTests
{
    [Theory]
    [InlineData("--fault KillLeader", "Signals", 1)]
    [InlineData("--fault fulldisk", "Disks", 1)]
    [InlineData("--fault KillLeader --group Operations --minutes 0.5", "Operations", 0.5)]
    [InlineData("--minutes 5 --group network", "Network", 5)]
    public void The_arguments_select_the_group_and_the_duration(string arguments, string group, double minutes)
    {
        var options = ChaosOptions.Parse(arguments.Split(' '));

        Assert.Equal([Enum.Parse<FaultGroup>(group)], options.Groups);
        Assert.Equal(minutes, options.Length.TotalMinutes);
    }

    [Fact]
    public void Without_a_fault_or_a_group_all_groups_run()
    {
        var options = ChaosOptions.Parse(["--minutes", "45", "--seed", "-7", "--go-on", "--report", "chaos"]);

        Assert.Equal(Enum.GetValues<FaultGroup>(), options.Groups);
        Assert.Null(options.Fault);
        Assert.Equal(-7, options.Seed);
        Assert.True(options.ContinuesAfterViolation);
        Assert.Equal("chaos", options.ReportPath);
    }

    [Theory]
    [InlineData("--fault KilLeader", "Unknown value 'KilLeader' for --fault.")]
    [InlineData("--minutes 1 --group 99", "Unknown value '99' for --group.")]
    [InlineData("--fault KillLeader --group Load", "The group Load has no fault KillLeader. Omit --group, or use Signals or Operations.")]
    [InlineData("--fault", "--fault requires a value.")]
    [InlineData("--report --minutes 1", "--report requires a value.")]
    [InlineData("--minutes 0", "--minutes must be a number from 0.001 to 100000, but is '0'.")]
    [InlineData("--minutes 1,5", "--minutes must be a number")]
    [InlineData("--minutes NaN", "--minutes must be a number")]
    [InlineData("--minutes 1e30", "--minutes must be a number")]
    [InlineData("--minutes 1 --seed x", "--seed must be a 32-bit integer, but is 'x'.")]
    [InlineData("--faults KillLeader", "Unknown option '--faults'.")]
    [InlineData("--group Signals", "Specify --fault or --minutes.")]
    public Task Invalid_arguments_are_rejected_with_a_message(string arguments, string message) =>
        AssertRejectedAsync(arguments.Split(' '), message);

    [Fact]
    public async Task An_unwritable_report_is_rejected_before_the_first_round()
    {
        Requires.Unix("a chaos run");
        var belowFile = Path.Combine(typeof(CommandLineTests).Assembly.Location, "report");

        await AssertRejectedAsync(["--fault", "KillLeader", "--report", belowFile], "Cannot write the report");
    }

    [Fact]
    public async Task A_fault_that_cannot_be_set_up_ends_the_run_with_one_message()
    {
        Requires.Unix("a chaos run");
        using var output = new StringWriter();
        var original = Environment.GetEnvironmentVariable("TMPDIR");
        Environment.SetEnvironmentVariable("TMPDIR", Path.Combine(AppContext.BaseDirectory, "missing"));
        try
        {
            Assert.Equal(ExitCode.HarnessError, await ChaosCommand.RunAsync(["--fault", "KillLeader", "--seed", "1"], output, output));
        }
        finally
        {
            Environment.SetEnvironmentVariable("TMPDIR", original);
        }

        var message = Assert.Single(output.ToString().TrimEnd().Split('\n'));
        Assert.Contains("Harness error 1 of 1: Signals, seed 1: Cannot set up the faults: ", message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_help_lists_every_option_group_and_fault()
    {
        using var output = new StringWriter();
        string[] options = ["--fault", "--minutes", "--group", "--seed", "--report", "--go-on"];

        Assert.Equal(ExitCode.Success, await ChaosCommand.RunAsync(["--help"], output, TextWriter.Null));

        string[] expected = [.. options, .. Enum.GetNames<FaultGroup>(), .. Enum.GetNames<FaultKind>()];
        Assert.Empty(expected.Except(output.ToString().Split()));
        Assert.All(Enum.GetNames<FaultGroup>(), group => Assert.Matches($@"\n  {group} +\w.+\.\r?\n", output.ToString()));
    }

    private static async Task AssertRejectedAsync(string[] arguments, string message)
    {
        using var output = new StringWriter();
        using var errors = new StringWriter();

        Assert.Equal(ExitCode.Usage, await ChaosCommand.RunAsync(arguments, output, errors));
        Assert.StartsWith(message, errors.ToString(), StringComparison.Ordinal);
        Assert.Empty(output.ToString());
    }
}
