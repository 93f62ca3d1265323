using Failover.Chaos.Reports;
using Failover.Chaos.Rounds;

namespace Failover.Chaos.Tests;

public sealed class VerdictWriterTests
{
    private const int ScreenLines = 24;

    private static readonly Summary Passed = Summary.Of(new ChaosRun(1, _ => { }), new Dictionary<string, string>()) with
    {
        Faults = 1,
        Checks = new Dictionary<string, long> { [RoundResult.Records] = 7, [RoundResult.Approval] = 0 },
    };

    [Fact]
    public void Only_the_checks_that_ran_are_listed()
    {
        var lines = Print(Passed);

        Assert.Contains($"7  {RoundResult.Records}", lines);
        Assert.DoesNotContain($"0  {RoundResult.Approval}", lines);
        Assert.StartsWith("PASSED.", lines[^1], StringComparison.Ordinal);
    }

    [Fact]
    public void Many_violations_fail_the_run_and_fit_on_one_screen()
    {
        var lines = Print(Passed with { Violations = [.. Enumerable.Repeat("Two leaders", 100)], TestFaults = ["Timeout"] });

        Assert.Equal("FAILED. Violation 1 of 100: Two leaders", lines[^1]);
        Assert.InRange(lines.Length, 1, ScreenLines);
    }

    [Fact]
    public void A_run_with_a_harness_error_does_not_pass() =>
        Assert.Equal("INCOMPLETE. Harness error 1 of 1: Timeout", Print(Passed with { TestFaults = ["Timeout\n   at Round"] })[^1]);

    [Fact]
    public void A_run_that_injected_nothing_does_not_pass() =>
        Assert.StartsWith("INCOMPLETE. No fault was injected.", Print(Passed with { Faults = 0 })[^1], StringComparison.Ordinal);

    private static string[] Print(Summary summary)
    {
        using var output = new StringWriter();
        VerdictWriter.Write(summary, reportPath: null, output);
        return output.ToString().TrimEnd().Split('\n', StringSplitOptions.TrimEntries);
    }
}
