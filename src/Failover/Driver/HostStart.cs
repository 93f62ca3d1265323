using Failover.Diagnostics;
using Failover.Shared;
using Microsoft.Extensions.Logging;

namespace Failover.Driver;

/// <summary>
/// Tracks the host's startup. This member joins after all hosted services have started, so a service whose <c>StartAsync</c> waits for the
/// cluster would deadlock the host. Thread-safe.
/// </summary>
internal sealed class HostStart
{
    private const string SecondProvider =
        "Failover was resolved from a second service provider, created by BuildServiceProvider(). Only the host's provider joins the " +
        "cluster, so services from the second one never lead. Use dependency injection, or resolve them from the host's Services.";

    private const string Advice =
        "this member joins its cluster only after every hosted service has started. Move the work to a LeaderService " +
        "(AddLeaderService), or wait in the ExecuteAsync of a BackgroundService, which does not block startup.";

    private static readonly TimeSpan SuspiciousWait = TimeSpan.FromSeconds(10);

    private readonly HostOwner _owner;
    private readonly TimeProvider _timeProvider;
    private readonly ILogger _logger;
    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Lock _gate = new();
    private CancellationToken? _token;
    private bool _isWatched;

    public HostStart(HostOwner owner, TimeProvider timeProvider, ILogger logger)
    {
        _owner = owner;
        _timeProvider = timeProvider;
        _logger = logger;
        if (owner.AddUser(this))
        {
            logger.NeverStarts(SecondProvider);
        }
    }

    /// <summary>Whether the host has begun to start its services.</summary>
    public bool HasBegun
    {
        get
        {
            lock (_gate)
            {
                return _token is not null;
            }
        }
    }

    /// <summary>Completes when startup has completed or was abandoned.</summary>
    public Task Ended => _ended.Task;

    /// <summary>Records that the host is starting its services, with the token that it passes only to them.</summary>
    public void Begin(CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            _token = cancellationToken;
        }

        if (_owner.Own(this))
        {
            _logger.NeverStarts(SecondProvider);
        }
    }

    /// <summary>Throws if the host belongs to another service provider, because this member would never start.</summary>
    /// <exception cref="FailoverException">The message explains how to resolve the host's services.</exception>
    public void ThrowIfSecondProvider()
    {
        if (_owner.IsAnother(this) && !HasBegun)
        {
            throw new FailoverException(SecondProvider);
        }
    }

    /// <summary>Records that startup has completed or was abandoned. From now on it is safe to wait for the cluster.</summary>
    public void End() => _ended.TrySetResult();

    /// <summary>
    /// Rejects a wait for the cluster that would deadlock the host's startup. It is recognized by its token, which only starting hosted
    /// services have. Any other long wait is logged, because it may never end (docs/guides/leader-services.md).
    /// </summary>
    /// <exception cref="FailoverException">The wait would never end.</exception>
    public void ThrowIfBlockingStartup(string what, CancellationToken cancellationToken)
    {
        if (_ended.Task.IsCompleted)
        {
            return;
        }

        ThrowIfSecondProvider();
        lock (_gate)
        {
            if (_token == cancellationToken && cancellationToken.CanBeCanceled)
            {
                throw new FailoverException($"A hosted service is waiting for {what} during startup, which would deadlock: {Advice}");
            }

            if (_isWatched)
            {
                return;
            }

            _isWatched = true;
        }

        WarnAsync(what).Discard(_logger);
    }

    private async Task WarnAsync(string what)
    {
        try
        {
            await _ended.Task.WaitAsync(SuspiciousWait, _timeProvider).ConfigureAwait(false);
        }
        catch (TimeoutException)
        {
            if (HasBegun)
            {
                _logger.StartIsHeldUp(what, SuspiciousWait.TotalSeconds, Advice);
            }
            else
            {
                _logger.NeverStarts(_owner.IsAnother(this)
                    ? SecondProvider
                    : $"A caller has been waiting for {what} for {SuspiciousWait.TotalSeconds:0} s, but no host was started. A member " +
                      "joins its cluster when its host starts. Build a host with Host.CreateApplicationBuilder or " +
                      "WebApplication.CreateBuilder, and call its RunAsync or StartAsync.");
            }
        }
    }
}
