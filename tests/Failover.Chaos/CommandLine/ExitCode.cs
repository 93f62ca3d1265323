namespace Failover.Chaos.CommandLine;

internal enum ExitCode
{
    Success = 0,
    Violation = 1,

    /// <summary>The arguments are invalid, or this machine cannot inject the requested faults.</summary>
    Usage = 2,

    /// <summary>The harness failed, or injected no fault.</summary>
    HarnessError = 3,
}
