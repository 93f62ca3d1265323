namespace Failover.Chaos.CommandLine;

internal enum ExitCode
{
    Success = 0,
    Violation = 1,

    /// <summary>The arguments are invalid, or this machine cannot inject the requested faults.</summary>
    Usage = 2,
    HarnessError = 3,
}
