namespace Failover.Testing;

/// <summary>The POSIX signals that <see cref="MemberProcess"/> sends.</summary>
public enum ProcessSignal
{
    /// <summary>SIGKILL: terminates the process immediately, without cleanup.</summary>
    Kill = 9,

    /// <summary>SIGTERM: the host stops gracefully.</summary>
    Terminate = 15,

    /// <summary>SIGCONT: resumes a suspended process.</summary>
    Continue = 18,

    /// <summary>SIGSTOP: suspends the process. Its connections stay open.</summary>
    Stop = 19,
}
