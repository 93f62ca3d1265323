using Failover.Chaos.CommandLine;
using Failover.Chaos.Faults;
using Failover.Chaos.Plans;
using Failover.Chaos.Rounds;

namespace Failover.Chaos;

/// <summary>Tests the faults at failpoints when <c>--fault</c> selects one of them.</summary>
public sealed class StepFaultTests(ITestOutputHelper output)
{
    [Fact]
    public void A_missed_step_is_not_repeated_before_all_others_were_tried()
    {
        using var hooks = new MemberHooks(entriesPerSnapshot: 0);
        var nemesis = new StepNemesis(seed: 1, isOnlyFault: true);

        Assert.Equal(StepNemesis.Steps, StepNemesis.Steps.Select(_ => nemesis.NextStep(hooks)).Order());
    }

    [Fact]
    public void A_round_that_must_reach_a_snapshot_has_operators_with_any_seed() => Assert.All(Enumerable.Range(1, 10), seed =>
    {
        Assert.NotNull(new RoundSettings(FaultGroup.Steps, seed, TimeSpan.Zero).Approvals);
        Assert.NotNull(new RoundSettings(FaultGroup.Signals, seed, TimeSpan.Zero) { Also = [FaultGroup.Steps] }.Approvals);
    });

    [LongTheory]
    [InlineData("DieAtStep")]
    [InlineData("StallAtStep")]
    [InlineData("DieAtStepOfChange")]
    public async Task No_further_step_is_tried_after_the_time_is_up(string fault)
    {
        var text = await RunAsync(fault, seed: 3, ExitCode.Success);

        Assert.Contains($"1. {fault} (", text, StringComparison.Ordinal);
        Assert.DoesNotContain($"2. {fault} (", text, StringComparison.Ordinal);
    }

    [LongFact]
    public async Task A_missed_step_is_reported_and_does_not_count_as_a_fault()
    {
        // This seed begins with a snapshot, for which the log of a new cluster is too short.
        var text = await RunAsync("DieAtStep", seed: 4, ExitCode.HarnessError);

        Assert.Contains("): not reached\n", text, StringComparison.Ordinal);
        Assert.Contains("INCOMPLETE. No fault was injected.", text, StringComparison.Ordinal);
    }

    private async Task<string> RunAsync(string fault, int seed, ExitCode expected)
    {
        Requires.Linux("the /proc files that the checks use");
        using var console = new StringWriter();
        var exitCode = await ChaosCommand.RunAsync(["--fault", fault, "--minutes", "0.001", "--seed", $"{seed}"], console, console);
        output.WriteLine(console.ToString());
        Assert.Equal(expected, exitCode);
        return console.ToString();
    }
}
