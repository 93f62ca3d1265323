namespace Failover.Testing;

/// <summary>The signals that <see cref="MemberProcess"/> sends. The values are Linux's, and are translated on other platforms.</summary>
public enum ProcessSignal
{
    /// <summary>SIGKILL: terminates the process immediately, without cleanup.</summary>
    Kill = 9,

    /// <summary>SIGTERM: the host stops gracefully. For Windows, see <see cref="ProcessSurroundings.WindowsStopLine"/>.</summary>
    Terminate = 15,

    /// <summary>SIGCONT: resumes a suspended process.</summary>
    Continue = 18,

    /// <summary>SIGSTOP: suspends the process. Its connections stay open.</summary>
    Stop = 19,
}
