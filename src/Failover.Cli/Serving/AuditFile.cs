using Failover.Configuration;
using Microsoft.Extensions.Configuration;

namespace Failover.Cli.Serving;

/// <summary>Archives the audit trail, because one incident can write more records than the cluster retains.</summary>
internal static class AuditFile
{
    public const string Option = "--audit-file";
    public const string Key = "AuditTrail:File";

    /// <summary>Adds the file of the command line or of the settings, if there is one.</summary>
    /// <exception cref="CliException">The path is invalid.</exception>
    public static void AddTo(IFailoverBuilder failover, IConfiguration configuration, string? specified)
    {
        var path = specified ?? configuration[Key];
        if (string.IsNullOrEmpty(path))
        {
            return;
        }

        if (FindProblem(path) is { } problem)
        {
            throw CliException.Usage($"{(specified is null ? Key : Option)} = '{SafeText.Of(path)}': {problem}");
        }

        failover.AddAuditFile(path);
    }

    private static string? FindProblem(string path)
    {
        if (string.IsNullOrWhiteSpace(path) || Path.EndsInDirectorySeparator(path) || Directory.Exists(path))
        {
            return "must name a file, such as audit.jsonl.";
        }

        return PathRules.FindProblem(path);
    }
}
