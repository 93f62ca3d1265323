using Failover.Chaos.Faults;
using Failover.Chaos.Reports;
using Failover.Chaos.Rounds;

namespace Failover.Chaos.CommandLine;

/// <summary>Performs the chaos run that the arguments describe, and prints each fault and the verdict.</summary>
internal static class ChaosCommand
{
    public static async Task<ExitCode> RunAsync(string[] args, TextWriter output, TextWriter errors)
    {
        if (args.Contains("--help"))
        {
            HelpText.Write(output);
            return ExitCode.Success;
        }

        try
        {
            return await RunAsync(ChaosOptions.Parse(args), output);
        }
        catch (UsageException error)
        {
            await errors.WriteLineAsync(error.Message);
            await errors.WriteLineAsync("Use --help to list the options, groups and faults.");
            return ExitCode.Usage;
        }
    }

    private static async Task<ExitCode> RunAsync(ChaosOptions options, TextWriter output)
    {
        if (OperatingSystem.IsWindows())
        {
            throw new UsageException("Fault injection requires POSIX signals. On Windows, use WSL.");
        }

        var skipped = SkippedGroups(options);
        if (skipped.Count == options.Groups.Count)
        {
            throw new UsageException(string.Join(' ', skipped.Values));
        }

        var run = new ChaosRun(options.Seed, output.WriteLine, SaveAsync) { OnlyFault = options.Fault };

        // An invalid pace or report path must fail before the first round.
        _ = ChaosSettings.Pace;
        await SaveAsync(run);

        await run.RunAsync(options.Length, options.Groups, options.ContinuesAfterViolation);
        var summary = Summary.Of(run, skipped);
        VerdictWriter.Write(summary, options.ReportPath, output);
        if (summary.Violations.Count > 0)
        {
            return ExitCode.Violation;
        }

        return summary.TestFaults.Count > 0 || summary.Faults == 0 ? ExitCode.HarnessError : ExitCode.Success;

        Task SaveAsync(ChaosRun current) =>
            options.ReportPath is { } path ? WriteReportAsync(Summary.Of(current, skipped), path) : Task.CompletedTask;
    }

    private static Dictionary<string, string> SkippedGroups(ChaosOptions options)
    {
        Dictionary<string, string> skipped = [];
        foreach (var group in options.Groups)
        {
            if (Nemeses.SkipReason(group, options.Fault) is { } reason)
            {
                skipped.Add($"{group}", reason);
            }
        }

        return skipped;
    }

    private static async Task WriteReportAsync(Summary summary, string path)
    {
        try
        {
            await ReportWriter.WriteAsync(summary, path);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new UsageException($"Cannot write the report '{path}': {error.Message}");
        }
    }
}
