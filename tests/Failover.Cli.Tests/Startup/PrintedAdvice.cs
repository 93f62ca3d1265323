using System.Text.Json;
using System.Text.RegularExpressions;
using Failover.Testing;

namespace Failover.Cli.Tests.Startup;

/// <summary>Takes the advice from an error as a user would copy it, so that a test cannot pass with advice that does not work.</summary>
internal static class PrintedAdvice
{
    /// <summary>Returns the first group of the pattern, which must occur in the error.</summary>
    public static string Find(string error, string pattern)
    {
        var match = Regex.Match(error, pattern, RegexOptions.Multiline);
        Assert.True(match.Success, $"'{pattern}' does not occur in: {error}");
        return match.Groups[1].Value.Trim();
    }

    /// <summary>Returns the arguments that make a process the only voter, with a free port instead of the printed one.</summary>
    public static string[] RunAlone(string error, ReservedPort port) =>
    [
        .. Find(error, "it can be the only voter: (.+)").Replace(":7101", $":{port.Number}", StringComparison.Ordinal)
            .Split(' ').Where(word => word != "and"),
    ];

    /// <summary>Runs the printed <c>failover certs</c> command, and returns the settings that it prints in turn, as arguments.</summary>
    public static async Task<string[]> CreateCertificatesAsync(string error, string folder)
    {
        var tool = new Tool { Clock = TimeProvider.System };
        var exitCode = await tool.RunAsync([.. Find(error, "'failover (certs [^']+)'").Split(' '), "--out", folder]);
        Assert.True(exitCode == 0, tool.Error.Text);

        var section = Find(error, @"on all members \((\S+);");
        using var files = JsonDocument.Parse(Find(tool.Out.Text, "\"Tls\": (.+)"));
        return [.. files.RootElement.EnumerateObject().Select(file => $"--{section}:{file.Name}={Path.Combine(folder, $"{file.Value}")}")];
    }
}
