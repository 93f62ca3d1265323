using Failover.Leaderships;

namespace Failover.IntegrationTests.RandomCalls;

/// <summary>The progress reports of one term, which its services share. Thread-safe.</summary>
/// <remarks>Each interval is measured from before one report until after the next, so a busy machine can only lengthen it.</remarks>
internal sealed class TermProgress
{
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(1);

    private static readonly TimeProvider Clock = TimeProvider.System;

    private readonly Lock _lock = new();
    private readonly HeldLeadership _leadership;
    private long _intervalStart = Clock.GetTimestamp();
    private TimeSpan _allowed;
    private bool _wasLate;

    public TermProgress(HeldLeadership leadership)
    {
        _leadership = leadership;

        // Only the member has the time at which the term began, and a stop request replaces it.
        _allowed = leadership.Progress!.Remaining;
        _wasLate = !leadership.MayBegin;
    }

    /// <summary>Once this is set, no service of the term reports again, so the term must end even in a quiet phase.</summary>
    public bool IsHung { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); }

    public void Report()
    {
        lock (_lock)
        {
            var before = Clock.GetTimestamp();
            _leadership.ReportProgress();
            _wasLate = WasLate();
            (_intervalStart, _allowed) = (before, Timeout);
        }
    }

    /// <summary>Whether any interval, including the current one, has reached the timeout.</summary>
    public bool WasLate()
    {
        lock (_lock)
        {
            return _wasLate || Clock.GetElapsedTime(_intervalStart) >= _allowed;
        }
    }
}
