using System.Diagnostics.CodeAnalysis;
using Failover.Elections;

namespace Failover.Coordination.Members;

/// <summary>The enrolments of one session that the log may not have yet, in the order in which they came.</summary>
internal sealed class EnrolmentQueue
{
    private readonly Queue<string> _order = [];
    private readonly Dictionary<string, Enrolment> _waiting = [];

    /// <summary>Those of the last proposal. They are kept until the next, so that none is lost if it fails.</summary>
    private readonly Dictionary<string, Enrolment> _planned = [];

    public int Count => _waiting.Count + _planned.Count;

    /// <summary>Whether some are in no proposal yet.</summary>
    public bool HasWaiting => _waiting.Count > 0;

    public bool IsWaiting(string election) => _waiting.ContainsKey(election);

    public bool Has(string election) => IsWaiting(election) || _planned.ContainsKey(election);

    /// <summary>Of two enrolments in one election the later counts.</summary>
    public void Add(Enrolment enrolment)
    {
        if (!IsWaiting(enrolment.Election))
        {
            _order.Enqueue(enrolment.Election);
        }

        _planned.Remove(enrolment.Election);
        _waiting[enrolment.Election] = enrolment;
    }

    /// <summary>Takes the one that has waited longest.</summary>
    public bool TryTake([NotNullWhen(true)] out Enrolment? enrolment)
    {
        enrolment = null;
        return _order.TryDequeue(out var election) && _waiting.Remove(election, out enrolment);
    }

    /// <summary>One that was taken is about to be proposed.</summary>
    public void Planned(Enrolment enrolment) => _planned.Add(enrolment.Election, enrolment);

    /// <summary>The last proposal is over: what the log lacks of it waits again.</summary>
    public void EndProposal(Func<Enrolment, bool> isMissing)
    {
        var missing = _planned.Values.Where(isMissing).ToArray();
        _planned.Clear();
        Array.ForEach(missing, Add);
    }
}
