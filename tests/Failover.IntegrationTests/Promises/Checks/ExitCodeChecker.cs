namespace Failover.IntegrationTests.Promises.Checks;

/// <summary>Checks the exit code of <c>failover status --check</c> against the table in docs/reference/cli.md.</summary>
internal static class ExitCodeChecker
{
    public static string? FindMismatch(StatusCheckRun run)
    {
        var (expected, because) = run switch
        {
            { HasSession: false } => (3, "the member is not connected"),
            { HasInvalidRegistration: true } => (5, "a registration is rejected"),
            { HasFailingSource: true } => (5, "a key source fails"),
            { Unserved: [var election, ..] } => (5, $"{election} has no leader"),
            _ => (0, "every election has a leader"),
        };
        return run.ExitCode == expected ? null : $"it exited with {run.ExitCode} instead of {expected}, although {because}:\n{run.Output}";
    }
}
