using Failover.Leaderships;
using Failover.Leases;
using Microsoft.Extensions.Hosting;

namespace Failover.Tests.Leaderships.Services;

/// <summary>A host that exits after a failure is restarted by its supervisor.</summary>
[Collection<RunsAlone>]
public sealed class FailedHostTests : IDisposable
{
    private readonly int _exitCode = Environment.ExitCode;
    private readonly Lifetime _lifetime = new();
    private readonly RecordingTerminator _terminator = new(new ManualTime());
    private readonly LeaseWatchdog _watchdog = new(new ManualTime());

    public void Dispose()
    {
        Environment.ExitCode = _exitCode;
        _lifetime.Dispose();
        _watchdog.Dispose();
    }

    [Theory]
    [InlineData(0, 1)]
    [InlineData(3, 3)]
    public async Task The_exit_code_reports_the_failure_unless_the_application_set_one(int chosen, int expected)
    {
        Environment.ExitCode = chosen;

        new FailedHost(_terminator, _watchdog, new ConsoleLifetime(), _lifetime).Stop("The disk is gone.");
        _lifetime.End();

        Assert.Equal(expected, Environment.ExitCode);
        await Eventually.TrueAsync(() => _lifetime.IsStopping);
        Assert.False(_terminator.Terminated.IsCompleted);
    }

    [Fact]
    public async Task A_stop_callback_and_a_logger_that_both_throw_do_not_reach_the_failing_member()
    {
        using var logs = new LogRecorder();
        logs.Logged += _ => throw new IOException("the event log is full");
        var lifetime = new Microsoft.Extensions.Hosting.Internal.ApplicationLifetime(
            logs.CreateLogger<Microsoft.Extensions.Hosting.Internal.ApplicationLifetime>());
        lifetime.ApplicationStopping.Register(() => throw new InvalidOperationException("broken"));

        new FailedHost(_terminator, _watchdog, new ConsoleLifetime(), lifetime).Stop("The disk is gone.");

        await Eventually.TrueAsync(() => logs.Entries.Count > 0);
        Assert.True(lifetime.ApplicationStopping.IsCancellationRequested);
        Assert.Single(logs.Entries);
    }

    [Fact]
    public void A_warm_up_member_does_not_change_the_exit_code()
    {
        Environment.ExitCode = 0;

        new FailedHost(_terminator, _watchdog).Stop("The temporary directory is full.");

        Assert.Equal(0, Environment.ExitCode);
    }

    [Fact]
    public async Task A_Windows_service_exits_after_everything_has_stopped_and_before_Windows_is_notified()
    {
        new FailedHost(_terminator, _watchdog, new ServiceOfTheApplication(), _lifetime).Stop("The disk is gone.");
        Assert.False(_terminator.Terminated.IsCompleted);

        _lifetime.End();

        Assert.StartsWith("The disk is gone. Terminating the process without", await _terminator.Terminated.SoonAsync(), StringComparison.Ordinal);
    }

    private class ConsoleLifetime : IHostLifetime
    {
        public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }

    /// <summary>Named like the one of Microsoft.Extensions.Hosting.WindowsServices, which applications derive from.</summary>
    private class WindowsServiceLifetime : ConsoleLifetime;

    private sealed class ServiceOfTheApplication : WindowsServiceLifetime;

    private sealed class Lifetime : IHostApplicationLifetime, IDisposable
    {
        private readonly CancellationTokenSource _stopped = new();

        public bool IsStopping { get; private set; }

        public CancellationToken ApplicationStarted => CancellationToken.None;

        public CancellationToken ApplicationStopping => CancellationToken.None;

        public CancellationToken ApplicationStopped => _stopped.Token;

        public void StopApplication() => IsStopping = true;

        public void End() => _stopped.Cancel();

        public void Dispose() => _stopped.Dispose();
    }
}
