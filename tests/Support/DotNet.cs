using System.Diagnostics;
using System.Text;

namespace Failover.TestSupport;

/// <summary>Runs the SDK that runs these tests.</summary>
internal static class DotNet
{
    private static readonly TimeSpan HangTimeout = TimeSpan.FromMinutes(30);

    private static readonly string Host = Environment.GetEnvironmentVariable("DOTNET_HOST_PATH") ?? "dotnet";

    /// <summary>Runs a command, and returns what it printed. Fails with that text if it did not succeed.</summary>
    /// <remarks>Dynamic PGO is disabled, because it slows the compiler down on two cores.</remarks>
    public static Task<string> RunAsync(string directory, params string[] arguments) =>
        RunProgramAsync(Host, directory, arguments, ("DOTNET_TieredPGO", "0"));

    /// <summary>Runs a command that must fail, and returns what it printed.</summary>
    public static Task<string> FailAsync(string directory, params string[] arguments) =>
        RunProgramAsync(Host, directory, arguments, ("DOTNET_TieredPGO", "0"), succeeds: false);

    /// <summary>Runs a program that was built or installed, under this SDK's runtime.</summary>
    public static Task<string> RunProgramAsync(string program, string directory, params string[] arguments) =>
        RunProgramAsync(program, directory, arguments, variable: null);

    /// <summary>Runs a program with an additional environment variable.</summary>
    public static async Task<string> RunProgramAsync(
        string program, string directory, string[] arguments, (string Name, string Value)? variable, bool succeeds = true)
    {
        var start = new ProcessStartInfo(program, arguments)
        {
            WorkingDirectory = directory,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };

        // The test platform's settings must not leak into the child process.
        foreach (var name in start.Environment.Keys.Where(name => name.StartsWith("MSBUILD", StringComparison.OrdinalIgnoreCase)).ToArray())
        {
            start.Environment.Remove(name);
        }

        if (variable is { } added)
        {
            start.Environment[added.Name] = added.Value;
        }

        start.Environment["MSBUILDDISABLENODEREUSE"] = "1";
        if (Path.GetDirectoryName(Host) is { Length: > 0 } root)
        {
            start.Environment["DOTNET_ROOT"] = root;
        }

        using var process = Process.Start(start)!;
        var output = new StringBuilder();
        process.OutputDataReceived += (_, line) => Append(output, line.Data);
        process.ErrorDataReceived += (_, line) => Append(output, line.Data);
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();

        using var timeout = new CancellationTokenSource(HangTimeout);
        try
        {
            await process.WaitForExitAsync(timeout.Token);
        }
        finally
        {
            if (!process.HasExited)
            {
                process.Kill(entireProcessTree: true);
            }
        }

        var text = output.ToString();
        Assert.True((process.ExitCode == 0) == succeeds, $"{program} {string.Join(' ', arguments)} ended with {process.ExitCode}:\n{text}");
        return text;
    }

    private static void Append(StringBuilder output, string? line)
    {
        lock (output)
        {
            output.AppendLine(line);
        }
    }
}
