using System.ComponentModel;
using Failover.Configuration;
using Failover.Diagnostics;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Failover.Cli.Running;

/// <summary>Keeps a guardian ready, also on a standby, so that its startup never delays a failover. Thread-safe.</summary>
internal sealed class GuardianKeeper(RunOptions options, ClusterSettings settings, GuardedLoggerFactory loggers) : BackgroundService
{
    private readonly ILogger _logger = loggers.CreateLogger<GuardianKeeper>();
    private readonly SemaphoreSlim _gate = new(1);
    private volatile GuardianProcess? _current;
    private GuardianProcess? _exited;

    /// <summary>Returns the guardian, after replacing it if it has exited.</summary>
    /// <exception cref="FailoverException">No guardian can be started.</exception>
    public async Task<GuardianProcess> GetAsync(CancellationToken cancellationToken)
    {
        await _gate.WaitAsync(cancellationToken);
        GuardianProcess? starting = null;
        try
        {
            if (_current is not { Exited.IsCompleted: false })
            {
                starting = new GuardianProcess(options, settings.Timing, settings.Self, _logger);
                await starting.PrepareAsync(cancellationToken);
                _current?.Dispose();
                (_current, starting) = (starting, null);
            }

            return _current;
        }
        catch (Exception error) when (error is IOException or Win32Exception)
        {
            throw new FailoverException(
                $"The guardian process '{string.Join(' ', options.GuardianCommand)}' failed: {error.Message}", error);
        }
        finally
        {
            starting?.Dispose();
            _gate.Release();
        }
    }

    /// <summary>Sends a signal to the program. A standby ignores it.</summary>
    public async Task ForwardAsync(int signal)
    {
        if (_current is { } guardian && await guardian.ForwardAsync(signal))
        {
            _logger.SignalForwarded(signal);
        }
    }

    /// <summary>The member joins its cluster only after this call, so it is no candidate without a guardian.</summary>
    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        await GetAsync(cancellationToken);
        await base.StartAsync(cancellationToken);
    }

    public override void Dispose()
    {
        base.Dispose();
        _current?.Dispose();
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        new SupervisedLoop("guardian", GetAsync, TimeProvider.System, _logger)
        {
            WaitForWork = WaitForExitAsync,
            LogFailure = (error, delay) => _logger.GuardianNotStarted(error.Message, delay.TotalSeconds),
        }.RunAsync(stoppingToken);

    private async ValueTask<bool> WaitForExitAsync(CancellationToken cancellationToken)
    {
        // After a failed start, the current guardian is still the one whose exit was logged.
        if (_current is { } guardian && guardian != _exited)
        {
            await guardian.Exited.WaitAsync(cancellationToken);
            _exited = guardian;
            _logger.GuardianExited();
        }

        return true;
    }
}
