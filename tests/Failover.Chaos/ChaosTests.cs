using Failover.Chaos.Faults;
using Failover.Chaos.Plans;
using Failover.Chaos.Reports;
using Failover.Chaos.Rounds;
using Failover.Diagnostics;

namespace Failover.Chaos;

/// <summary>Checks the invariants (docs/design/leases.md) on real processes under real faults for <c>FAILOVER_CHAOS_MINUTES</c>.</summary>
public sealed class ChaosTests(ITestOutputHelper output)
{
    /// <summary>Groups that need no special member setup.</summary>
    private static readonly FaultGroup[] OnSharedCluster =
        [FaultGroup.Signals, FaultGroup.Directories, FaultGroup.Processors, FaultGroup.Operations, FaultGroup.Members, FaultGroup.Steps];

    /// <summary>Groups that need a dedicated environment, and run in CI. The remaining groups are left to longer runs.</summary>
    private static readonly FaultGroup[] OnDedicatedClusters = [FaultGroup.Network, FaultGroup.Disks];

    public static TheoryData<string> Groups()
    {
        if (!ChaosSettings.IsShort)
        {
            return [.. Enum.GetNames<FaultGroup>()];
        }

        var shared = string.Join(", ", OnSharedCluster);
        return TestRun.Includes(TestLevel.Ci) ? [shared, .. OnDedicatedClusters.Select(group => $"{group}")] : [shared];
    }

    [Theory]
    [MemberData(nameof(Groups))]
    public async Task All_invariants_hold_under(string faults)
    {
        Requires.Linux("the namespaces, mounts and /proc files that the faults and checks use");
        FaultGroup[] groups = [.. faults.Split(", ").Select(Enum.Parse<FaultGroup>)];
        var group = groups[0];
        Assert.SkipWhen(Nemeses.SkipReason(group) is not null, Nemeses.SkipReason(group) ?? "");
        var run = new ChaosRun(ChaosSettings.Seed, output.WriteLine);
        var length = ChaosSettings.Length / Enum.GetValues<FaultGroup>().Length;
        await (groups.Length == 1 ? run.RunAsync(length, groups) : run.RunMixedAsync(length, groups));

        var summary = Summary.Of(run, new Dictionary<string, string>());
        output.WriteLine(ReportWriter.Markdown(summary));
        Assert.Empty(summary.Violations);
        Assert.Empty(summary.TestFaults);
        Assert.True(summary.Faults > 0, "No fault was injected.");

        // A round continues past its time until every failpoint was reached, or it has injected its maximum number of faults.
        Failpoint[] steps = [.. group == FaultGroup.Steps ? StepNemesis.Steps : group == FaultGroup.Changes ? ChangeNemesis.Steps : []];
        Assert.All(steps, step => Assert.True(summary.Steps[$"{step}"] > 0, $"No member reached {step}."));

        Assert.True(summary.Acknowledged > 0, "No task was enqueued.");
        Assert.All(Rounds.RoundResult.AlwaysChecked, check => Assert.True(summary.Checks[check] > 0, $"Not checked: {check}."));
    }
}
