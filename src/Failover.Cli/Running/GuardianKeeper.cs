using System.ComponentModel;
using Failover.Configuration;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Failover.Cli.Running;

/// <summary>Keeps a guardian ready, also on a standby, so that its startup never delays a failover. Thread-safe.</summary>
internal sealed class GuardianKeeper(RunOptions options, ClusterSettings settings, ILogger<GuardianKeeper> logger) : BackgroundService
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(5);

    private readonly SemaphoreSlim _gate = new(1);
    private GuardianProcess? _current;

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
                starting = new GuardianProcess(options, settings, logger);
                await starting.PrepareAsync(cancellationToken);
                _current?.Dispose();
                (_current, starting) = (starting, null);
            }

            return _current;
        }
        catch (Exception error) when (error is IOException or Win32Exception)
        {
            throw new FailoverException($"The guardian process '{string.Join(' ', Guardian.CommandLine)}' failed: {error.Message}", error);
        }
        finally
        {
            starting?.Dispose();
            _gate.Release();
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

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (true)
        {
            try
            {
                await (await GetAsync(stoppingToken)).Exited.WaitAsync(stoppingToken);
                logger.GuardianExited();
            }
            catch (FailoverException error)
            {
                logger.GuardianNotStarted(error.Message, RetryDelay.TotalSeconds);
                await Task.Delay(RetryDelay, TimeProvider.System, stoppingToken);
            }
        }
    }
}
