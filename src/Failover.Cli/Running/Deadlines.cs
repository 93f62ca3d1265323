namespace Failover.Cli.Running;

/// <summary>
/// When the program gets SIGTERM and SIGKILL. Both are timestamps of the system-wide lease clock, so a delayed message extends nothing.
/// </summary>
internal readonly record struct Deadlines(long StopAt, long KillAt);
