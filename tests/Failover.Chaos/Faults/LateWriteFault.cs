using Failover.Chaos.Checks;
using Failover.Chaos.Rounds;
using TaskDispatch.Cluster;
using TaskDispatch.Records;

namespace Failover.Chaos.Faults;

/// <summary>
/// Freezes the leader between its leadership check and a write, until a successor has written. Only the fence can then reject that write.
/// A freeze at a random moment rarely has this effect.
/// </summary>
internal static class LateWriteFault
{
    /// <summary>The only write that the database logs with its term, and that the end of a leadership does not cancel.</summary>
    private const string RecordResult = "record result";

    public static async Task InjectAsync(Arena arena, Injection injection)
    {
        // The freezer waits only briefly for a result, and the workers of a new cluster can be slow to deliver their first.
        await WaitForRecordAsync(arena, line => IsResult(line) && line.Term == arena.View.Newest!.Term);
        var leader = arena.View.Newest!.Member;
        var term = arena.View.Newest.Term!.Value;
        var freezer = new MemberFreezer(arena.Cluster);
        await freezer.FreezeBeforeWriteAsync(leader, CancellationToken.None);
        injection.Begin(leader);

        var isReplaced = await WaitForRecordAsync(arena, line => IsResult(line) && line.Term > term);
        injection.Check(isReplaced, "no successor wrote a result.");
        var resultsBefore = await AttemptLog.CountAsync(arena.Cluster.ConnectionString, term);
        await freezer.ResumeAsync(leader);
        if (isReplaced)
        {
            await CheckLateWriteAsync(arena, injection, term, resultsBefore);
        }
    }

    private static async Task CheckLateWriteAsync(Arena arena, Injection injection, long term, long resultsBefore)
    {
        // The dispatcher records its end only after the write in progress has completed.
        var hasEnded = await WaitForRecordAsync(arena, line => line.Kind == RecordKind.LeadershipEnded && line.Term == term);
        injection.Check(hasEnded, "its dispatcher did not stop.");

        var isAccepted = await AttemptLog.CountAsync(arena.Cluster.ConnectionString, term) > resultsBefore;
        var isRejected = arena.Cluster.Records.Lines.Any(line => line.Kind == RecordKind.Refused && line.Term == term);
        injection.Check(!isAccepted, $"the database accepted its late write in term {term}.");
        injection.IsMissed = !isAccepted && !isRejected;
        injection.Remark = $"late write in term {term} {(isAccepted ? "ACCEPTED" : "rejected")}";
    }

    private static bool IsResult(RecordLine line) => line is { Kind: RecordKind.Act, Operation: RecordResult };

    private static Task<bool> WaitForRecordAsync(Arena arena, Func<RecordLine, bool> matches) =>
        arena.WaitAsync(() => arena.Cluster.Records.Lines.Any(matches), LoadAdjustedTimeout.Of(Arena.SettleBound));
}
