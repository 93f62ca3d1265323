using Failover.Diagnostics;
using Failover.Shared;
using Microsoft.Extensions.Logging;

namespace Failover.Transport;

/// <summary>Holds this member's current certificates. Rotated certificates apply to new connections only.</summary>
/// <remarks><see cref="RefreshAsync"/> must not be called concurrently.</remarks>
internal sealed class CertificateStore : ICertificateValidity
{
    private static readonly TimeSpan Period = TimeSpan.FromMinutes(1);

    private readonly Func<Credentials> _load;
    private readonly TimeProvider _timeProvider;
    private readonly ILogger _logger;
    private volatile Credentials _accepted; // As loaded; _current may trust additional CAs during a rotation.
    private volatile Credentials _current;
    private bool _hadProblem;
    private int _warningsGiven;
    private long _refreshedAt;

    /// <summary>Loads the certificates. <paramref name="load"/> throws if they cannot be used.</summary>
    public CertificateStore(Func<Credentials> load, TimeProvider timeProvider, ILogger logger)
    {
        _load = load;
        _timeProvider = timeProvider;
        _logger = logger;
        _accepted = _current = load();
        _refreshedAt = timeProvider.GetTimestamp();
        WarnIfExpiring();
    }

    /// <summary>The credentials for the next connection.</summary>
    public Credentials Current => _current;

    /// <inheritdoc />
    public DateTimeOffset Begins => _accepted.Certificate.NotBefore.ToUniversalTime();

    /// <inheritdoc />
    public DateTimeOffset Expires => _accepted.Expires;

    /// <inheritdoc />
    public TimeSpan Remaining => Expires - _timeProvider.GetUtcNow();

    /// <summary>Checks for new certificates once a minute.</summary>
    /// <inheritdoc cref="RefreshAsync"/>
    public async Task RefreshWhenDueAsync(
        Func<Credentials, CancellationToken, Task<string?>> findRejection, CancellationToken cancellationToken)
    {
        if (_timeProvider.GetElapsedTime(_refreshedAt) >= Period)
        {
            _refreshedAt = _timeProvider.GetTimestamp();
            await RefreshAsync(findRejection, cancellationToken).ConfigureAwait(false);
        }
    }

    /// <summary>Switches to new certificates if they are usable, and warns if the current one expires soon.</summary>
    /// <param name="findRejection">Returns why a new certificate cannot be used yet, or null if the other members accept it.</param>
    /// <param name="cancellationToken">Cancels the wait for the other members.</param>
    public async Task RefreshAsync(Func<Credentials, CancellationToken, Task<string?>> findRejection, CancellationToken cancellationToken)
    {
        string? problem;
        try
        {
            problem = await TryApplyAsync(_load(), findRejection, cancellationToken).ConfigureAwait(false);
        }
        catch (Exception error) when (!cancellationToken.IsCancellationRequested)
        {
            problem = error.Message;
        }

        // Ignore the first failure: files and members are updated one at a time, so a rotation may be in progress.
        if (problem is not null && _hadProblem)
        {
            _logger.CertificatesUnusable(Expires.UtcDateTime, problem);
        }

        _hadProblem = problem is not null;
        WarnIfExpiring();
    }

    /// <summary>Switches to the new certificates and returns null, or returns why they cannot be used.</summary>
    private async Task<string?> TryApplyAsync(
        Credentials next, Func<Credentials, CancellationToken, Task<string?>> findRejection, CancellationToken cancellationToken)
    {
        if (next.IsSameAs(_accepted))
        {
            _current = _accepted;
            return null;
        }

        var used = next;
        if (!next.HasSameChainAs(_accepted))
        {
            // If all members get a new CA at once, each must trust both CAs until its next refresh, so that the others can catch up.
            used = next.AlsoTrusting(_accepted);
            if (Remaining > TimeSpan.Zero)
            {
                _current = _accepted.AlsoTrusting(next);
                if (await findRejection(used, cancellationToken).ConfigureAwait(false) is { } rejection)
                {
                    return rejection;
                }
            }
        }

        (_accepted, _current, _warningsGiven) = (next, used, 0);
        _logger.CertificatesChanged(CertificateNames.Describe(next.Certificate), Expires.UtcDateTime);
        return null;
    }

    private void WarnIfExpiring()
    {
        var due = CertificateLife.CountWarnings(Begins, Expires, _timeProvider.GetUtcNow());
        if (due > _warningsGiven)
        {
            _warningsGiven = due;
            _logger.CertificateExpires(
                CertificateNames.Describe(_current.Certificate), Expires.UtcDateTime, Math.Max(0, Remaining.TotalDays));
        }
    }
}
