namespace TaskDispatch.Store;

/// <summary>
/// Holds the leader's writes at a chosen moment, so that a parent process can freeze it exactly there. The parent controls it through
/// <see cref="EndWithParent"/>. Thread-safe.
/// </summary>
public sealed class WriteFailpoint
{
    /// <summary>The input line that releases a held write.</summary>
    public const string ReleaseLine = "release";

    private Hold? _hold;

    /// <summary>Returns the input line that sets the failpoint. A write that reaches it echoes it to standard error.</summary>
    public static string HoldLine(WriteMoment moment) => $"hold {moment}";

    /// <summary>Sets or releases the failpoint if the line is one of its commands.</summary>
    public void Execute(string line)
    {
        if (line == ReleaseLine)
        {
            Replace(null);
        }

        foreach (var moment in Enum.GetValues<WriteMoment>().Where(moment => line == HoldLine(moment)))
        {
            Replace(new Hold(moment, new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously)));
        }
    }

    /// <summary>Completes at once, unless the failpoint is set to this moment.</summary>
    public async Task ReachAsync(WriteMoment moment)
    {
        if (Volatile.Read(ref _hold) is { } hold && hold.Moment == moment)
        {
            await Console.Error.WriteLineAsync(HoldLine(moment));
            await hold.Released.Task;
        }
    }

    private void Replace(Hold? hold) => Interlocked.Exchange(ref _hold, hold)?.Released.SetResult();

    private sealed record Hold(WriteMoment Moment, TaskCompletionSource Released);
}
