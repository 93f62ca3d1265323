using System.Diagnostics.CodeAnalysis;
using Failover.Elections;

namespace Failover.Coordination.Members;

/// <summary>One session's registrations that may not be in the log yet, in arrival order.</summary>
internal sealed class RegistrationQueue
{
    /// <summary>Has every waiting election. It may also have withdrawn ones, which are skipped.</summary>
    private readonly Queue<string> _order = [];

    /// <summary>The registrations that have not been proposed. No election is both waiting and planned.</summary>
    private readonly Dictionary<string, Registration> _waiting = [];

    /// <summary>The registrations in the last proposal. They are kept until the next one, so that a failure loses none.</summary>
    private readonly Dictionary<string, Registration> _planned = [];

    public int Count => _waiting.Count + _planned.Count;

    /// <summary>Whether any registration has not been proposed yet.</summary>
    public bool HasWaiting => _waiting.Count > 0;

    public bool IsWaiting(string election) => _waiting.ContainsKey(election);

    public bool Has(string election) => IsWaiting(election) || _planned.ContainsKey(election);

    /// <summary>Adds a registration, replacing an earlier one for the same election.</summary>
    public void Add(Registration registration)
    {
        if (!IsWaiting(registration.Election))
        {
            _order.Enqueue(registration.Election);
        }

        _planned.Remove(registration.Election);
        _waiting[registration.Election] = registration;
    }

    public bool TryTake([NotNullWhen(true)] out Registration? registration)
    {
        registration = null;
        while (registration is null && _order.TryDequeue(out var election))
        {
            _waiting.Remove(election, out registration);
        }

        return registration is not null;
    }

    /// <summary>Drops a registration. One that was proposed may still reach the log, but is not proposed again.</summary>
    public void Remove(string election)
    {
        _waiting.Remove(election);
        _planned.Remove(election);
    }

    /// <summary>Records that a dequeued registration is about to be proposed.</summary>
    public void Planned(Registration registration) => _planned.Add(registration.Election, registration);

    /// <summary>Requeues the registrations of the last proposal that did not reach the log.</summary>
    public void EndProposal(Func<Registration, bool> isMissing)
    {
        var missing = _planned.Values.Where(isMissing).ToArray();
        _planned.Clear();
        foreach (var registration in missing)
        {
            Add(registration);
        }
    }
}
