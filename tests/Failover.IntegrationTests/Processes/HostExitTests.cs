using System.Diagnostics;
using System.Threading.Channels;
using Failover.Testing;

namespace Failover.IntegrationTests.Processes;

/// <summary>How the process of a host exits, whatever it is doing.</summary>
[Collection<MemberProcesses>]
public sealed class HostExitTests : IDisposable
{
    private readonly TempDirectory _directory = new();

    private static string Child => Path.Combine(AppContext.BaseDirectory, "Failover.HostChild.dll");

    private string[] Settings => ["--environment=Development", $"--Failover:DataDirectory={_directory.FullName}"];

    public void Dispose() => _directory.Dispose();

    [Fact]
    public async Task A_host_that_is_stopped_during_startup_exits_with_code_0()
    {
        var lines = Channel.CreateUnbounded<string>();
        await using var host = MemberProcess.Start("host", Child, Settings, line => lines.Writer.TryWrite(line));
        await AwaitAsync(lines.Reader, "listens on");

        host.Send(ProcessSignal.Terminate);

        await host.Exited.SoonAsync();
        Assert.Equal(0, host.ExitCode);
    }

    /// <summary>No successor may lead before the process is gone, so nothing may delay its exit.</summary>
    [Fact]
    public async Task A_process_with_a_stuck_service_ends_although_its_standard_error_is_a_full_pipe()
    {
        Requires.Linux("freezing a process with SIGSTOP");
        var start = new ProcessStartInfo(Environment.GetEnvironmentVariable("DOTNET_HOST_PATH") ?? "dotnet", [Child, .. Settings])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        using var process = Process.Start(start)!;
        try
        {
            var lines = Channel.CreateUnbounded<string>();
            process.OutputDataReceived += (_, output) => lines.Writer.TryWrite(output.Data ?? "");
            process.BeginOutputReadLine();
            await AwaitAsync(lines.Reader, "full");

            // Its two-second lease expires meanwhile.
            await SignalAsync("STOP", process.Id);
            await Task.Delay(TimeSpan.FromSeconds(3), TimeProvider.System, TestContext.Current.CancellationToken);
            await SignalAsync("CONT", process.Id);

            await process.WaitForExitAsync(TestContext.Current.CancellationToken).SoonAsync();
            Assert.Equal(134, process.ExitCode);
        }
        finally
        {
            process.Kill();
        }
    }

    private static async Task AwaitAsync(ChannelReader<string> lines, string text)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        timeout.CancelAfter(Eventually.Limit);
        while (!(await lines.ReadAsync(timeout.Token)).Contains(text, StringComparison.Ordinal))
        {
        }
    }

    private static async Task SignalAsync(string signal, int process)
    {
        // Use the shell's built-in command, because minimal images have no kill executable.
        using var kill = Process.Start("sh", ["-c", $"kill -{signal} {process}"]);
        await kill.WaitForExitAsync();
    }
}
