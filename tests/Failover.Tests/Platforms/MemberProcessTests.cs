using System.Threading.Channels;
using Failover.Testing;

namespace Failover.Tests.Platforms;

/// <summary>Signals have the same effect on every platform. The child is a Generic Host that echoes its input.</summary>
public sealed class MemberProcessTests : IAsyncDisposable
{
    private const string StopLine = "stop";
    private const int Graceful = 42;

    private readonly Channel<string> _lines = Channel.CreateUnbounded<string>();
    private MemberProcess? _child;

    public ValueTask DisposeAsync() => _child?.DisposeAsync() ?? ValueTask.CompletedTask;

    [Fact]
    public async Task One_resume_undoes_two_freezes_and_a_frozen_process_can_be_killed()
    {
        var child = await StartAsync(StopLine);
        child.Send(ProcessSignal.Continue);
        child.Send(ProcessSignal.Stop);
        child.Send(ProcessSignal.Stop);

        // Signals are asynchronous, so the child may still echo a few lines.
        Task echo = Task.CompletedTask;
        await Eventually.TrueAsync("the child is frozen", async () =>
        {
            echo = EchoAsync("frozen");
            await echo.WaitAsync(TimeSpan.FromMilliseconds(500), TimeProvider.System)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
            return !echo.IsCompleted;
        });
        child.Send(ProcessSignal.Continue);
        await echo;

        child.Send(ProcessSignal.Stop);
        child.Send(ProcessSignal.Kill);
        await child.Exited.SoonAsync();
        child.Send(ProcessSignal.Continue);
        Assert.NotEqual(0, child.ExitCode);
    }

    [Fact]
    public Task A_program_that_reads_the_stop_line_stops_gracefully() => StopsGracefullyAsync(StopLine);

    [Fact]
    public Task A_host_stops_gracefully_without_a_stop_line() => StopsGracefullyAsync(stopLine: null);

    /// <summary>Only macOS needs this step, but Linux reports a stop in the same way.</summary>
    [Fact]
    public async Task A_stop_notification_is_consumed_once_and_the_exit_is_still_reported()
    {
        Requires.Linux("a stop that Send leaves unconsumed");
        var child = await StartAsync(StopLine);
        var signals = new UnixSignals(child.Id);
        Assert.False(signals.TryConsumeStop());

        child.Send(ProcessSignal.Stop);
        await Eventually.TrueAsync(signals.TryConsumeStop);
        Assert.False(signals.TryConsumeStop());

        child.Send(ProcessSignal.Kill);
        Assert.False(signals.TryConsumeStop());
        await child.Exited.SoonAsync();
        Assert.Equal(128 + 9, child.ExitCode);
    }

    private async Task StopsGracefullyAsync(string? stopLine)
    {
        var child = await StartAsync(stopLine);

        child.Send(ProcessSignal.Terminate);

        await child.Exited.SoonAsync();
        Assert.Equal(Graceful, child.ExitCode);
    }

    private async Task<MemberProcess> StartAsync(string? stopLine)
    {
        _child = MemberProcess.Start(
            "echo",
            Path.Combine(AppContext.BaseDirectory, "Failover.HostChild.dll"),
            ["echo"],
            line => _lines.Writer.TryWrite(line),
            new() { WindowsStopLine = stopLine });
        await EchoAsync("started");
        return _child;
    }

    private async Task EchoAsync(string line)
    {
        await _child!.WriteLineAsync(line);
        while (await _lines.Reader.ReadAsync().SoonAsync() != line)
        {
        }
    }
}
