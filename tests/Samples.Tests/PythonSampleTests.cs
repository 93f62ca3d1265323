using System.Collections.Concurrent;
using System.Diagnostics;
using Failover.Testing;

namespace Samples.Tests;

/// <summary>Runs <c>samples/Python/demo.py</c>, which checks the results and the fence itself.</summary>
public sealed class PythonSampleTests : IAsyncDisposable
{
    private const ProcessSignal Interrupt = (ProcessSignal)2;

    private static readonly TimeSpan HangTimeout = TimeSpan.FromMinutes(5);

    private readonly DirectoryInfo _temp = Directory.CreateTempSubdirectory("python-");
    private readonly ConcurrentQueue<string> _lines = new();
    private readonly TaskCompletionSource _working = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private MemberProcess? _demo;

    private string Output => string.Join('\n', _lines);

    public async ValueTask DisposeAsync()
    {
        if (_demo is { HasExited: false })
        {
            using var process = Process.GetProcessById(_demo.Id);
            process.Kill(entireProcessTree: true);
        }

        if (_demo is not null)
        {
            await _demo.DisposeAsync();
        }

        _temp.Delete(recursive: true);
    }

    [Fact]
    public Task The_successor_of_a_killed_server_finishes_the_work() => KillServerAsync("automatic");

    [LongFact]
    public Task An_approved_successor_finishes_the_work() => KillServerAsync("operator-approved");

    [LongFact]
    public async Task Ctrl_C_leaves_no_processes_or_files()
    {
        Requires.Unix("SIGINT");
        var demo = Start("automatic");
        await Task.WhenAny(_working.Task, demo.Exited).WaitAsync(HangTimeout, TestContext.Current.CancellationToken);

        demo.Send(Interrupt);

        await AssertEndsCleanlyAsync(demo, exitCode: 130);
    }

    private async Task KillServerAsync(string policy)
    {
        await AssertEndsCleanlyAsync(Start(policy), exitCode: 0);

        Assert.Matches("All 20 results are correct, and the successor recorded [1-9]", Output);
        Assert.Contains("is stale, so the database rejected the write", Output, StringComparison.Ordinal);
        Assert.True(Output.Contains("$ failover approve", StringComparison.Ordinal) == (policy == "operator-approved"), Output);
    }

    private static string ReadCommandLine(string process)
    {
        try
        {
            return File.ReadAllText(Path.Combine(process, "cmdline"));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return "";
        }
    }

    private MemberProcess Start(string policy)
    {
        // Windows has a placeholder python.exe in WindowsApps, which only opens the Store, and macOS has 3.9 in /usr/bin.
        var python = (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator)
            .Where(directory => !directory.Contains("WindowsApps", StringComparison.Ordinal))
            .Where(directory => !(OperatingSystem.IsMacOS() && directory == "/usr/bin"))
            .Select(directory => Path.Combine(directory, OperatingSystem.IsWindows() ? "python.exe" : "python3"))
            .FirstOrDefault(File.Exists);
        Assert.SkipWhen(python is null, "Requires Python 3.10 or later.");
        return _demo = MemberProcess.Start(
            "demo",
            python,
            [Path.Combine(Repository.Root, "samples/Python/demo.py"), "--policy", policy, "--cli", RunningSample.PathOf("Failover.Cli")],
            line =>
            {
                _lines.Enqueue(line);
                if (line.Contains("completed by", StringComparison.Ordinal))
                {
                    _working.TrySetResult();
                }
            },
            new ProcessSurroundings { Environment = new Dictionary<string, string> { ["TMPDIR"] = _temp.FullName } });
    }

    private async Task AssertEndsCleanlyAsync(MemberProcess demo, int exitCode)
    {
        await demo.Exited.WaitAsync(HangTimeout, TestContext.Current.CancellationToken);

        Assert.True(demo.ExitCode == exitCode, $"Exit code {demo.ExitCode}:\n{Output}");
        Assert.Empty(_temp.EnumerateFileSystemInfos());

        // The members and the server have the temporary directory in their arguments.
        Assert.DoesNotContain(
            OperatingSystem.IsLinux() ? Directory.EnumerateDirectories("/proc").Select(ReadCommandLine) : [],
            line => line.Contains(_temp.FullName, StringComparison.Ordinal));
    }
}
