using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Text;

namespace Failover.Cli.Tests.Support;

/// <summary>The CLI as a separate process, with pipes and variables as a user has them.</summary>
internal static class ToolProcess
{
    /// <summary>The host that runs this process's runtime.</summary>
    public static string DotNet { get; } = Path.GetFullPath(
        Path.Combine(RuntimeEnvironment.GetRuntimeDirectory(), "../../..", OperatingSystem.IsWindows() ? "dotnet.exe" : "dotnet"));

    /// <summary>The command line that starts the CLI.</summary>
    public static string[] Cli { get; } = CommandOf("Failover.Cli.dll");

    /// <summary>The command line that starts the portable program for <c>failover run</c>.</summary>
    public static string[] Worker { get; } = [.. CommandOf("Failover.HostChild.dll"), "worker"];

    private static CancellationToken Cancelled => TestContext.Current.CancellationToken;

    public static string[] CommandOf(string assembly) => [DotNet, Path.Combine(AppContext.BaseDirectory, assembly)];

    public static void SkipWithoutBash() =>
        Assert.SkipUnless(!OperatingSystem.IsWindows() && File.Exists("/bin/bash"), "The test is about Unix shells, and needs bash.");

    /// <summary>Starts a command with redirected streams, and without this machine's proxy settings.</summary>
    public static Process Start(string[] command, string? directory = null, params (string Name, string Value)[] variables)
    {
        var start = new ProcessStartInfo(command[0], command[1..])
        {
            WorkingDirectory = directory,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            StandardOutputEncoding = Encoding.UTF8,
            StandardErrorEncoding = Encoding.UTF8,
        };
        foreach (var name in start.Environment.Keys.Where(name => name.EndsWith("_proxy", StringComparison.OrdinalIgnoreCase)).ToArray())
        {
            start.Environment.Remove(name);
        }

        foreach (var (name, value) in variables)
        {
            start.Environment[name] = value;
        }

        return Process.Start(start)!;
    }

    /// <summary>Kills <c>failover run</c> and its descendants.</summary>
    /// <remarks>On Windows, the wrapper's job object ends them. Walking the tree can throw under Wine while a process exits.</remarks>
    public static void KillWrapper(Process wrapper) => wrapper.Kill(entireProcessTree: !OperatingSystem.IsWindows());

    /// <summary>Runs the CLI. Returns its exit code, and its standard output followed by its standard error.</summary>
    public static async Task<(int ExitCode, string Output)> RunAsync(string[] arguments, params (string Name, string Value)[] variables)
    {
        var (exitCode, output, error) = await FinishAsync(Start([.. Cli, .. arguments], directory: null, variables));
        return (exitCode, output + error);
    }

    /// <summary>Waits for a process from <see cref="Start"/>, and disposes of it. It is killed if it hangs.</summary>
    public static async Task<(int ExitCode, string Output, string Error)> FinishAsync(Process process)
    {
        try
        {
            var streams = await Task.WhenAll(
                process.StandardOutput.ReadToEndAsync(Cancelled), process.StandardError.ReadToEndAsync(Cancelled)).SoonAsync();
            await process.WaitForExitAsync(Cancelled).SoonAsync();
            return (process.ExitCode, streams[0], streams[1]);
        }
        finally
        {
            process.Kill();
            process.Dispose();
        }
    }
}
