namespace Failover.Cli.Running;

/// <summary>
/// When the program gets SIGTERM and SIGKILL. Both are timestamps of the system-wide lease clock, so a delayed message extends nothing.
/// </summary>
internal readonly record struct Deadlines(long StopAt, long KillAt)
{
    /// <summary>Whether either deadline is earlier than its counterpart.</summary>
    public bool IsAnyEarlierThan(Deadlines other) => StopAt < other.StopAt || KillAt < other.KillAt;
}
