namespace Failover.Cli.Running;

/// <summary>
/// When the program gets SIGTERM and SIGKILL. Both are timestamps of the system-wide lease clock, so a delayed message extends nothing.
/// </summary>
internal readonly record struct Deadlines(long StopAt, long KillAt)
{
    private static readonly TimeSpan MinDelay = TimeSpan.FromMilliseconds(2);

    /// <summary>
    /// The time until the wrapper sends its deadlines again. It shrinks toward <see cref="StopAt"/>, so that a late renewal still reaches
    /// the guardian before it stops the program.
    /// </summary>
    public static TimeSpan UpdateDelay(TimeSpan untilStop, TimeSpan interval) => untilStop <= TimeSpan.Zero
        ? interval
        : TimeSpan.FromTicks(Math.Min(interval.Ticks, Math.Max(MinDelay.Ticks, untilStop.Ticks / 2)));
}
