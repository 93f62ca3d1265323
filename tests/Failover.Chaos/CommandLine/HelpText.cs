using Failover.Chaos.Plans;

namespace Failover.Chaos.CommandLine;

internal static class HelpText
{
    private const int FaultsPerLine = 3;

    private const string Options = """
        Injects faults into a cluster of real processes, and checks what they recorded.

        Usage: dotnet run -c Release --project tests/Failover.Chaos -- OPTIONS

        Options:
          --fault NAME   Injects only this fault, such as KillLeader, into three members
                         with automatic promotion and no operators.
          --minutes N    How long to inject faults. Default with --fault: 1. Otherwise required.
          --group NAME   Runs only this group. Default: all, or the first that has the fault.
          --seed N       Determines the plan of faults. Default: FAILOVER_CHAOS_SEED, or 1.
          --report PATH  Writes the full report to PATH.md and PATH.json after each round.
          --go-on        Continues after a violation.
          --help         Shows this text.

        Without these options, the program runs its tests. -h lists the test runner's options.
        The group Network and the fault FullDisk require root. On Windows, use WSL.

        Exit codes: 0 passed, 1 violation, 2 invalid or unsupported arguments,
        3 harness error or no fault injected.

        Groups and their faults:
        """;

    public static void Write(TextWriter output)
    {
        output.WriteLine(Options);
        foreach (var group in Enum.GetValues<FaultGroup>())
        {
            output.WriteLine($"  {group,-13}{Describe(group)}");
            foreach (var faults in FaultCatalog.KindsOf(group).Distinct().Chunk(FaultsPerLine))
            {
                output.WriteLine($"                 {string.Join(' ', faults)}");
            }
        }
    }

    private static string Describe(FaultGroup group) => group switch
    {
        FaultGroup.Signals => "Kills, freezes and restarts members.",
        FaultGroup.Directories => "Damages data directories, and starts misconfigured members.",
        FaultGroup.Network => "Partitions members, and delays, drops or rejects their packets.",
        FaultGroup.Disks => "Makes a member's disk fail, slow down or fill up.",
        FaultGroup.Processors => "Starves members of CPU time, or blocks their thread pools.",
        FaultGroup.Operations => "Kills and freezes members while clients request handovers.",
        FaultGroup.Steps => "Kills or stalls a member within a write, snapshot or handover.",
        FaultGroup.Rollouts => "Starts members with another lease duration or a duplicate name.",
        FaultGroup.Members => "Removes and adds voters while members are killed or frozen.",
        FaultGroup.Changes => "Kills members at a chosen step of a membership change.",
        FaultGroup.Load => "Keeps the CPUs busy, which should not cause a failover.",
        _ => throw new ArgumentOutOfRangeException(nameof(group), group, "not a group"),
    };
}
