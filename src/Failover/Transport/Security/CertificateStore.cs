using Failover.Diagnostics;
using Failover.Shared;
using Microsoft.Extensions.Logging;

namespace Failover.Transport;

/// <summary>This member's present certificates. New ones are used for new connections; those that are open stay as they are.</summary>
/// <remarks><see cref="RefreshAsync"/> is called by one at a time.</remarks>
internal sealed class CertificateStore
{
    private static readonly TimeSpan Period = TimeSpan.FromMinutes(1);

    private readonly Func<Credentials> _load;
    private readonly TimeProvider _timeProvider;
    private readonly ILogger _logger;
    private Credentials _accepted; // As loaded; _current may trust additional CAs during a rotation.
    private volatile Credentials _current;
    private bool _hadProblem;
    private int _warningsGiven;
    private long _refreshedAt;

    /// <param name="load">Loads the certificates; throws while they cannot be used.</param>
    /// <param name="timeProvider">Tells the date.</param>
    /// <param name="logger">Takes event ids 3050 to 3059.</param>
    public CertificateStore(Func<Credentials> load, TimeProvider timeProvider, ILogger logger)
    {
        _load = load;
        _timeProvider = timeProvider;
        _logger = logger;
        _accepted = _current = load();
        _refreshedAt = timeProvider.GetTimestamp();
        WarnOfEnd();
    }

    /// <summary>What to use for the next connection.</summary>
    public Credentials Current => _current;

    /// <summary>When the present certificate began to be valid.</summary>
    public DateTimeOffset Begins => _current.Certificate.NotBefore.ToUniversalTime();

    /// <summary>When the present certificate expires.</summary>
    public DateTimeOffset Expires => _current.Certificate.NotAfter.ToUniversalTime();

    /// <summary>How long the certificate is valid still; negative when it has expired.</summary>
    public TimeSpan Remaining => Expires - _timeProvider.GetUtcNow();

    /// <summary>Looks for new certificates once a minute.</summary>
    /// <inheritdoc cref="RefreshAsync"/>
    public async Task RefreshWhenDueAsync(
        Func<Credentials, CancellationToken, Task<string?>> findRefusal, CancellationToken cancellationToken)
    {
        if (_timeProvider.GetElapsedTime(_refreshedAt) >= Period)
        {
            _refreshedAt = _timeProvider.GetTimestamp();
            await RefreshAsync(findRefusal, cancellationToken);
        }
    }

    /// <summary>Takes new certificates if there are any that can be used, and warns of the end of the present one.</summary>
    /// <param name="findRefusal">Says why a new certificate is not to be used yet; null where the other members accept it.</param>
    /// <param name="cancellationToken">Ends the wait for them.</param>
    public async Task RefreshAsync(Func<Credentials, CancellationToken, Task<string?>> findRefusal, CancellationToken cancellationToken)
    {
        string? problem;
        try
        {
            problem = await TakeAsync(_load(), findRefusal, cancellationToken);
        }
        catch (Exception error) when (!cancellationToken.IsCancellationRequested)
        {
            problem = error.Message;
        }

        // Files are replaced one after the other, on one member after the other: the first time may be such a moment.
        if (problem is not null && _hadProblem)
        {
            _logger.CertificatesUnusable(Expires.UtcDateTime, problem);
        }

        _hadProblem = problem is not null;
        WarnOfEnd();
    }

    /// <summary>Why the certificates are not used; null when they are.</summary>
    private async Task<string?> TakeAsync(
        Credentials next, Func<Credentials, CancellationToken, Task<string?>> findRefusal, CancellationToken cancellationToken)
    {
        if (next.IsSameAs(_accepted))
        {
            _current = _accepted;
            return null;
        }

        var used = next;
        if (!next.ShowsSameAs(_accepted))
        {
            // Where all members get a new authority at once, each has to believe both until the others have followed: until its next look.
            used = next.Believing(_accepted);
            if (Remaining > TimeSpan.Zero)
            {
                _current = _accepted.Believing(next);
                if (await findRefusal(used, cancellationToken) is { } refusal)
                {
                    return refusal;
                }
            }
        }

        (_accepted, _current, _warningsGiven) = (next, used, 0);
        _logger.CertificatesChanged(next.Certificate.Subject, Expires.UtcDateTime);
        return null;
    }

    private void WarnOfEnd()
    {
        var due = CertificateLife.CountWarnings(Begins, Expires, _timeProvider.GetUtcNow());
        if (due > _warningsGiven)
        {
            _warningsGiven = due;
            _logger.CertificateExpires(_current.Certificate.Subject, Expires.UtcDateTime, Math.Max(0, Remaining.TotalDays));
        }
    }
}
