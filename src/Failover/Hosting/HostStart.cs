using Failover.Diagnostics;
using Microsoft.Extensions.Logging;

namespace Failover.Hosting;

/// <summary>
/// How far the host has started. This member joins when every hosted service has started, so a service whose <c>StartAsync</c> waits
/// for the cluster would keep the host from ever starting. Safe to use from any thread.
/// </summary>
internal sealed class HostStart
{
    private const string SecondProvider =
        "Failover is used from a second service provider, which BuildServiceProvider() made. Only the host's own joins the cluster, so " +
        "nothing from the other ever leads. Inject what is needed, or take it from the Services of the host.";

    private const string WayOut =
        "this member joins its cluster when every hosted service has started. Let a LeaderService do the work (AddLeaderService), " +
        "or wait in the ExecuteAsync of a BackgroundService, which does not hold up the start.";

    private static readonly TimeSpan SuspiciousWait = TimeSpan.FromSeconds(10);

    private readonly HostOwner _owner;
    private readonly TimeProvider _timeProvider;
    private readonly ILogger _logger;
    private readonly TaskCompletionSource _over = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Lock _gate = new();
    private CancellationToken? _token;
    private bool _isWatched;

    /// <param name="owner">Knows whether another service provider has the host.</param>
    /// <param name="timeProvider">Measures how long a wait goes on.</param>
    /// <param name="logger">Receives a warning about a wait that may never end.</param>
    public HostStart(HostOwner owner, TimeProvider timeProvider, ILogger<HostStart> logger)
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

    /// <summary>The host starts its services.</summary>
    /// <param name="cancellationToken">The token that it passes to each of them, and to nobody else.</param>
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

    /// <summary>Refuses to wait for a start that never comes, because the host is another service provider's.</summary>
    /// <exception cref="FailoverException">The message says how to get at the host's own services.</exception>
    public void ThrowIfElsewhere()
    {
        if (_owner.IsAnother(this) && !HasBegun)
        {
            throw new FailoverException(SecondProvider);
        }
    }

    /// <summary>This member joins now, or never will: from now on anybody may wait.</summary>
    public void End() => _over.TrySetResult();

    /// <summary>
    /// Refuses a wait for the cluster that keeps the host from starting. Such a wait is recognised by its token, which only hosted
    /// services have that are starting now; any other wait is logged after a while, because it may never end (docs/guides/leader-services.md).
    /// </summary>
    /// <param name="what">What is waited for.</param>
    /// <param name="cancellationToken">What would end the wait.</param>
    /// <exception cref="FailoverException">The wait would never end.</exception>
    public void ThrowIfHeldUp(string what, CancellationToken cancellationToken)
    {
        if (_over.Task.IsCompleted)
        {
            return;
        }

        ThrowIfElsewhere();
        lock (_gate)
        {
            if (_token == cancellationToken && cancellationToken.CanBeCanceled)
            {
                throw new FailoverException($"A hosted service waits for {what} while it starts, and would never stop waiting: {WayOut}");
            }

            if (_isWatched)
            {
                return;
            }

            _isWatched = true;
        }

        _ = WarnAsync(what);
    }

    private async Task WarnAsync(string what)
    {
        try
        {
            await _over.Task.WaitAsync(SuspiciousWait, _timeProvider);
        }
        catch (TimeoutException)
        {
            if (HasBegun)
            {
                _logger.StartIsHeldUp(what, SuspiciousWait.TotalSeconds, WayOut);
            }
            else
            {
                _logger.NeverStarts(_owner.IsAnother(this)
                    ? SecondProvider
                    : $"Something has waited for {what} for {SuspiciousWait.TotalSeconds:0} s, and no host was started. A member joins its " +
                        "cluster when its host starts: build one with Host.CreateApplicationBuilder or WebApplication.CreateBuilder, and " +
                        "call its RunAsync or StartAsync.");
            }
        }
    }
}
