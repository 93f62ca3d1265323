using System.Diagnostics;
using System.Globalization;
using System.Text;

namespace Failover.HostChild;

/// <summary>A program for <c>failover run</c> that needs no shell.</summary>
internal static class Worker
{
    private static readonly string[] ShownVariables = ["FAILOVER_ELECTION", "FAILOVER_TERM", "FAILOVER_MEMBER", "KEPT", "Operators__alice"];

    public static async Task<int> RunAsync(string[] arguments) => arguments switch
    {
        ["show", var code, .. var rest] => Show(rest, int.Parse(code, CultureInfo.InvariantCulture)),
        ["child", var parent] => await WorkAsync(parent),
        ["idle"] => await new TaskCompletionSource<int>().Task,
        _ => await RunChildAsync(),
    };

    /// <summary>Prints its arguments, variables and input.</summary>
    private static int Show(string[] arguments, int exitCode)
    {
        string?[] values = [.. arguments, .. ShownVariables.Select(Environment.GetEnvironmentVariable), Console.In.ReadToEnd()];
        using var output = Console.OpenStandardOutput();
        output.Write(Encoding.UTF8.GetBytes(string.Concat(values.Select(value => $"[{value}]"))));
        Console.Error.Write("problem\n");
        return exitCode;
    }

    private static async Task<int> RunChildAsync()
    {
        using var child = Process.Start(
            Environment.ProcessPath!, [Environment.GetCommandLineArgs()[0], "worker", "child", $"{Environment.ProcessId}"]);
        await child.WaitForExitAsync();
        return child.ExitCode;
    }

    /// <summary>
    /// Holds a file lock, so that the next run detects this process if it is left, and records its work until it is ended.
    /// </summary>
    private static async Task<int> WorkAsync(string parent)
    {
        var term = Environment.GetEnvironmentVariable("FAILOVER_TERM");
        using var held = TryLock();
        Record(held is null ? "overlap" : "work");
        Console.WriteLine($"started {term} {Environment.GetEnvironmentVariable("FAILOVER_MEMBER")} 0 {parent} {Environment.ProcessId}");
        while (true)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(20), TimeProvider.System);
            Record("work");
        }

        void Record(string what)
        {
            using var journal = new FileStream("journal", FileMode.Append, FileAccess.Write, FileShare.ReadWrite);
            journal.Write(Encoding.ASCII.GetBytes($"{what} {term}\n"));
        }
    }

    private static FileStream? TryLock()
    {
        try
        {
            return new FileStream("lock", FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        }
        catch (IOException)
        {
            return null;
        }
    }
}
