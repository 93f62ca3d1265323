namespace Failover;

/// <summary>What happens when a leader service cannot be created, or throws while its member leads.</summary>
public enum ServiceFailureAction
{
    /// <summary>The member resigns and is temporarily excluded as a candidate.</summary>
    ResignAndQuarantine,

    /// <summary>The member keeps the leadership and restarts the service, with exponential backoff.</summary>
    Restart,

    /// <summary>
    /// The host hands over all its leaderships and stops. The process exits with code 1 (a Windows service without reporting that it
    /// stopped), so that a service manager or container runtime can restart it. A <c>Main</c> method that returns an exit code must return
    /// <see cref="Environment.ExitCode"/>. If the shutdown has not begun within <c>HostOptions.ShutdownTimeout</c> plus 5 s, the member
    /// resigns as with <see cref="ResignAndQuarantine"/>.
    /// </summary>
    /// <remarks>
    /// Under a built-in policy, the term ends as a service failure, so repeated failures are reported. The member is normally quarantined
    /// only if its policy can require approval and has <c>AutomaticHandover</c>.
    /// </remarks>
    StopHost,
}
