using System.Diagnostics;
using System.Reflection;

namespace Failover.Benchmarks.Approval;

/// <summary>Runs the CLI as a process.</summary>
/// <param name="native">The path of a Native AOT build, or null for the JIT build.</param>
internal sealed class CliProcess(string? native)
{
    private static readonly string Managed = typeof(CliProcess).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>().Single(data => data.Key == "Tool").Value!;

    /// <summary>Runs a command to completion, and returns the timestamp of its start.</summary>
    public async Task<long> RunAsync(params string[] arguments)
    {
        var start = new ProcessStartInfo(native ?? "dotnet", native is null ? [Managed, .. arguments] : arguments) { RedirectStandardOutput = true, RedirectStandardError = true };
        var at = Stopwatch.GetTimestamp();
        using var process = Process.Start(start)!;
        var output = process.StandardOutput.ReadToEndAsync();
        var error = await process.StandardError.ReadToEndAsync();
        await process.WaitForExitAsync();
        return process.ExitCode == 0 ? at : throw new InvalidOperationException($"The CLI exited with code {process.ExitCode}: {error}{await output}");
    }
}
