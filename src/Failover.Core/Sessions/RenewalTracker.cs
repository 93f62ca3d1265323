namespace Failover.Sessions;

/// <summary>
/// Rule 1: tracks the unconfirmed renewals and the lease. The lease counts from when a renewal was sent, not from when its confirmation
/// arrived.
/// </summary>
internal sealed class RenewalTracker(MemberSettings settings)
{
    private readonly Queue<(long Number, TimeSpan SentAt)> _unconfirmed = [];

    /// <summary>The confirmation requests, each with the renewal that it waits for.</summary>
    private readonly List<(long Number, long Request)> _requests = [];

    /// <summary>When the lease expires, or null before the session's first confirmation.</summary>
    public TimeSpan? Until { get; private set; }

    /// <summary>The number of the newest renewal; never reused, not even by a later session of this process.</summary>
    public long Number { get; private set; }

    public long LastConfirmed { get; private set; }

    public bool IsValid(TimeSpan now) => Until is { } until && now < until - settings.Timing.SafetyMargin;

    public bool HasExpired(TimeSpan now) => Until is not null && !IsValid(now);

    /// <summary>When the member must stop acting, unless a confirmation arrives first.</summary>
    public TimeSpan? StopAt => Until - settings.Timing.SafetyMargin;

    public long Send(TimeSpan now)
    {
        _unconfirmed.Enqueue((++Number, now));
        return Number;
    }

    /// <summary>Applies a confirmation. Returns false if it covers no pending renewal.</summary>
    public bool Confirm(long number)
    {
        TimeSpan? sentAt = null;
        while (_unconfirmed.TryPeek(out var sent) && sent.Number <= number)
        {
            sentAt = sent.SentAt;
            _unconfirmed.Dequeue();
        }

        if (sentAt is not { } from)
        {
            return false;
        }

        LastConfirmed = number;
        Until = Until is { } until && until > from + settings.Timing.Lease ? until : from + settings.Timing.Lease;
        return true;
    }

    /// <summary>Whether a caller is waiting for a confirmation.</summary>
    public bool HasRequests => _requests.Count > 0;

    /// <summary>Registers a request that completes when the next renewal is confirmed.</summary>
    public void RequestConfirmation(long request) => _requests.Add((Number + 1, request));

    /// <summary>Removes and returns the requests that the last confirmation completed.</summary>
    public IReadOnlyList<long> TakeConfirmedRequests()
    {
        long[] confirmed = [.. _requests.Where(waiting => waiting.Number <= LastConfirmed).Select(waiting => waiting.Request)];
        _requests.RemoveAll(waiting => waiting.Number <= LastConfirmed);
        return confirmed;
    }

    public void Reset()
    {
        _unconfirmed.Clear();
        _requests.Clear();
        Until = null;
        LastConfirmed = 0;
    }
}
