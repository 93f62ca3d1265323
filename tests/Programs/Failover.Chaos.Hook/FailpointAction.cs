namespace Failover.Chaos.Hook;

/// <summary>The action at a failpoint.</summary>
internal enum FailpointAction
{
    /// <summary>The failpoint is only counted.</summary>
    Pass = 0,

    /// <summary>The process kills itself (SIGKILL).</summary>
    Die = 1,

    /// <summary>The thread that reached the failpoint sleeps.</summary>
    Stall = 2,
}
