using System.Diagnostics.CodeAnalysis;

namespace Failover.Sessions;

/// <summary>
/// Decides when the join or leave of an election is sent, and when its effect is verified. It limits the number in flight, because a
/// renewal waits behind them in the socket, and behind their work in every process.
/// </summary>
internal sealed class CandidacyQueue(RenewalTracker renewals, int maxInFlight)
{
    /// <summary>
    /// After this many confirmed renewals, a message stops counting as in flight although its effect is outstanding. Otherwise paused
    /// elections or stuck services could block the queue.
    /// </summary>
    private const int MaxRenewalsInFlight = 4;

    /// <summary>Has every waiting election, in the order of sending. It may also have removed ones, which are skipped.</summary>
    private readonly Queue<string> _order = [];

    /// <summary>The elections whose join or leave has yet to be sent.</summary>
    private readonly HashSet<string> _waiting = [];

    /// <summary>The waiting elections whose message was sent before. A repetition is not verified, so that it is not endless.</summary>
    private readonly HashSet<string> _repeated = [];

    /// <summary>The elections in flight, each until a renewal with a higher number than this is confirmed.</summary>
    private readonly Dictionary<string, long> _inFlight = [];

    /// <summary>The elections to verify, each with the number of the last renewal before its latest message or change.</summary>
    private readonly Dictionary<string, long> _unverified = [];

    public bool IsEmpty => _waiting.Count == 0;

    public bool IsWaiting(string election) => _waiting.Contains(election);

    public bool IsRepeated(string election) => _repeated.Contains(election);

    public void Add(string election)
    {
        _repeated.Remove(election);
        if (_waiting.Add(election))
        {
            _order.Enqueue(election);
        }
    }

    public void Repeat(string election)
    {
        if (!IsWaiting(election))
        {
            Add(election);
            _repeated.Add(election);
        }
    }

    /// <summary>Finds the next election, if there is room for it. The caller must pass it to <see cref="Sent"/> or remove it.</summary>
    public bool TryGetNext([NotNullWhen(true)] out string? election)
    {
        while (_inFlight.Count < maxInFlight && _order.TryDequeue(out election))
        {
            if (IsWaiting(election))
            {
                return true;
            }
        }

        election = null;
        return false;
    }

    public void Remove(string election)
    {
        _waiting.Remove(election);
        _repeated.Remove(election);
    }

    /// <summary>Records a message. One that causes no work counts as in flight only until the next renewal is confirmed.</summary>
    public void Sent(string election, bool causesWork)
    {
        if (!IsRepeated(election))
        {
            VerifyLater(election);
        }

        Remove(election);
        _inFlight[election] = renewals.Number + (causesWork ? MaxRenewalsInFlight - 1 : 0);
    }

    /// <summary>Makes room, because the cluster has done all the work that the election's message caused.</summary>
    public void Completed(string election) => _inFlight.Remove(election);

    public void VerifyLater(string election) => _unverified[election] = renewals.Number;

    /// <summary>Handles a confirmed renewal, and returns the elections that can be verified now.</summary>
    public List<string> TakeVerifiable()
    {
        RemoveConfirmed(_inFlight);
        return RemoveConfirmed(_unverified);
    }

    /// <summary>Starts over on a new channel.</summary>
    public void Clear()
    {
        _order.Clear();
        _waiting.Clear();
        _repeated.Clear();
        _inFlight.Clear();
        _unverified.Clear();
    }

    private List<string> RemoveConfirmed(Dictionary<string, long> elections)
    {
        List<string> confirmed = [];
        foreach (var (election, renewal) in elections)
        {
            if (renewal < renewals.LastConfirmed)
            {
                elections.Remove(election);
                confirmed.Add(election);
            }
        }

        return confirmed;
    }
}
