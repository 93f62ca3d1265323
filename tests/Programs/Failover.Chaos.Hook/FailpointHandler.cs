using System.Runtime.InteropServices;
using Failover.Diagnostics;
using Failover.Elections;

namespace Failover.Chaos.Hook;

/// <summary>Counts failpoints, and performs the action that the test has armed. Thread-safe.</summary>
internal sealed partial class FailpointHandler(MemberControl control)
{
    private const int Kill = 9;

    public void Reach(Failpoint step)
    {
        Interlocked.Increment(ref control.Reached(step));
        var action = (FailpointAction)Volatile.Read(ref control[MemberControl.Action]);
        if (action == FailpointAction.Pass || control[MemberControl.Step] != (int)step || Interlocked.Decrement(ref control[MemberControl.Countdown]) != 0)
        {
            return;
        }

        Volatile.Write(ref control[MemberControl.Action], (int)FailpointAction.Pass);
        Interlocked.Increment(ref control[MemberControl.Done]);
        if (action == FailpointAction.Die)
        {
            _ = Signal(Environment.ProcessId, Kill);
        }

#pragma warning disable RS0030 // The stall is intentional.
        Thread.Sleep(action == FailpointAction.Die ? Timeout.Infinite : control[MemberControl.StallMilliseconds]);
#pragma warning restore RS0030
    }

    /// <summary>Two steps of a membership change are ordinary proposals, which only their commands identify.</summary>
    public void ReachProposal(IReadOnlyList<Command> commands)
    {
        foreach (var command in commands.Where(command => command is Command.ChangeVoters or Command.SettleVoters))
        {
            Reach(command is Command.ChangeVoters ? Failpoint.VotersProposing : Failpoint.VotersSettling);
        }
    }

    [LibraryImport("libc", EntryPoint = "kill")]
    private static partial int Signal(int process, int signal);
}
