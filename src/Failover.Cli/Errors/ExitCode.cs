namespace Failover.Cli.Errors;

/// <summary>The CLI's exit codes. Scripts depend on these values.</summary>
internal static class ExitCode
{
    public const int Done = 0;

    /// <summary>The cluster rejected the command, or another error occurred.</summary>
    public const int Failed = 1;

    /// <summary>The command line is invalid; no request was sent.</summary>
    public const int Usage = 2;

    /// <summary>No member could be reached, or none could process the request.</summary>
    public const int Unreachable = 3;

    /// <summary>The command conflicts with the current state, which must be reviewed before a retry.</summary>
    public const int Conflict = 4;

    /// <summary>The cluster responded, but the condition of a <c>status</c> check or of <c>wait</c> is not met.</summary>
    public const int ConditionNotMet = 5;

    /// <summary>Ended by Ctrl+C or SIGTERM.</summary>
    public const int Interrupted = 130;

    public static int Of(OperatorOutcome outcome) => outcome switch
    {
        OperatorOutcome.Done => Done,
        OperatorOutcome.Conflict or OperatorOutcome.NotEligible or OperatorOutcome.Stale => Conflict,
        OperatorOutcome.Unavailable or OperatorOutcome.Unknown => Unreachable,
        _ => Failed,
    };
}
