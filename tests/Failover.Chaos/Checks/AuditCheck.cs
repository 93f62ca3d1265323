using System.Collections.ObjectModel;
using Failover.Chaos.Operators;

namespace Failover.Chaos.Checks;

/// <summary>
/// Replays the audit trail against the operators' own record of commands and responses. Checks that promotions are approved, commands
/// apply at most once, nothing is lost, terms increase, and no promotion occurs during a pause.
/// </summary>
internal sealed class AuditCheck
{
    private static readonly string[] Returns = ["CrashConfirmed", "LeaseExpired", "SessionReplaced", "Goodbye"];
    private static readonly string[] Planned = ["HandedOver", "Resigned", "Operator"];

    /// <summary>Verbs that take effect if and only if the response is "done".</summary>
    private static readonly ReadOnlyDictionary<string, string> Effects = new Dictionary<string, string>
    {
        ["pause"] = "paused",
        ["resume"] = "resumed",
        ["policy"] = "policy-set",
        ["drain"] = "drained",
        ["undrain"] = "undrained",
        ["approve"] = "request-approved",
        ["reject"] = "request-rejected",
    }.AsReadOnly();

    private readonly List<string> _violations = [];
    private readonly Dictionary<string, OperatorCall> _calls;
    private readonly Dictionary<(long Request, int Revision), HashSet<string>> _approvals = [];
    private readonly HashSet<long> _byOperators = [];
    private readonly Dictionary<long, string?> _causes = [];
    private (string Name, int Needed, bool ApproveReturn) _policy = ("automatic", 1, false);
    private string? _lastLeader;
    private long _term;
    private bool _isPaused;
    private bool _wasDelayed;

    public AuditCheck(IReadOnlyList<AuditLine> lines, IReadOnlyCollection<OperatorCall> calls)
    {
        _calls = calls.ToDictionary(call => call.Key);
        foreach (var (line, next) in lines.Zip(lines.Skip(1)))
        {
            // Records may be dropped before they are read. That is not a violation, but a trail with gaps cannot be checked.
            IsComplete &= line.Number + 1 == next.Number;
        }

        IsComplete &= lines.Count > 0 && lines[0].Number == 1;
        if (!IsComplete)
        {
            return;
        }

        foreach (var line in lines)
        {
            Replay(line);
        }

        CheckEffects(lines);
    }

    /// <summary>Whether the trail was read without gaps. If not, nothing was checked.</summary>
    public bool IsComplete { get; } = true;

    public IReadOnlyList<string> Violations => _violations;

    public int Comparisons { get; private set; }

    /// <summary>The number of promotions that required approvals and had them.</summary>
    public int Approved { get; private set; }

    /// <summary>Whether operators caused or delayed the promotion of this term.</summary>
    public bool IsByOperators(long term) => _byOperators.Contains(term);

    /// <summary>Whether the leadership before this term was ended deliberately.</summary>
    public bool IsPlanned(long term) => CauseOf(term) is { } cause && Planned.Contains(cause);

    /// <summary>Returns the cause of the vacancy before this term, or null if it is unknown.</summary>
    public string? CauseOf(long term) => _causes.GetValueOrDefault(term);

    private void Replay(AuditLine line)
    {
        switch (line)
        {
            case { Refused: true }:
                return;
            case { Verb: "paused" }:
                (_isPaused, _wasDelayed) = (true, true);
                break;
            case { Verb: "resumed" }:
                _isPaused = false;
                break;
            case { Verb: "policy-set", Reason: { } key } when _calls.TryGetValue(key, out var call):
                var policy = call.Body["policy"]!.AsObject();
                _policy = ((string)policy["name"]!, (int?)policy["approvals"] ?? 1, (bool?)policy["approveReturn"] ?? false);
                break;
            case { Verb: "policy-set" }:
                Violate($"{line} matches no operator command.");
                break;
            case { Verb: "request-approved", Actor: { } actor }:
                Approvals(line).Add(actor);
                break;
            case { Verb: "promoted" }:
                Promoted(line);
                break;
        }

        _wasDelayed |= _policy.Name != "automatic" || line is { Verb: "drained" };
    }

    private void Promoted(AuditLine line)
    {
        Comparisons++;
        if (line.Term != _term + 1)
        {
            Violate($"Terms rise: {line}, after term {_term}.");
        }

        var member = MemberOf(line.Member);
        if (_isPaused && line.Detail != "by force")
        {
            Violate($"Pause: {line} while the election was paused.");
        }

        if (_policy.Name == "operator-approved" && !IsApproved(line, member))
        {
            Violate($"Approval: {line} by {Approvals(line).Count} approvals of {_policy.Needed}, cause {line.Cause}, actor {line.Actor ?? "none"}.");
        }

        if (_wasDelayed || line.Method == "Operator")
        {
            _byOperators.Add(line.Term);
        }

        (_term, _lastLeader, _wasDelayed) = (line.Term, member, _isPaused);
        _causes[line.Term] = line.Cause;
    }

    private bool IsApproved(AuditLine line, string? member)
    {
        if (line.Request > 0 && Approvals(line).Count >= _policy.Needed)
        {
            Approved++;
            return true;
        }

        return line.Term == 1
            || (!_policy.ApproveReturn && member == _lastLeader && Returns.Contains(line.Cause))
            || (_policy.Needed == 1 && line.Method == "Operator");
    }

    private void CheckEffects(IReadOnlyList<AuditLine> lines)
    {
        var effects = lines.Where(line => !line.Refused && line.Reason is not null).ToLookup(line => line.Reason!);
        foreach (var call in _calls.Values)
        {
            Comparisons++;
            foreach (var verb in effects[call.Key].GroupBy(line => line.Verb).Where(verb => verb.Count() > 1))
            {
                Violate($"At most once: {call} is in the audit trail {verb.Count()} times as {verb.Key}.");
            }

            if (call.IsDone && !effects[call.Key].Any())
            {
                Violate($"Nothing lost: {call} returned 'done' but is not in the audit trail.");
            }

            var hasEffect = Effects.TryGetValue(call.Verb, out var effect) && effects[call.Key].Any(line => line.Verb == effect);
            if (call.Outcome is not null && !call.IsDone && (hasEffect || (call.Outcome == OutcomeNames.Unavailable && effects[call.Key].Any())))
            {
                Violate($"Answer: {call} returned '{call.Outcome}: {call.Message}', but had an effect.");
            }
        }
    }

    private HashSet<string> Approvals(AuditLine line) =>
        _approvals.TryGetValue((line.Request, line.Revision), out var actors) ? actors : _approvals[(line.Request, line.Revision)] = [];

    private void Violate(string text) => _violations.Add(text);

    private static string? MemberOf(string? session) => session?.Split('#')[0];
}
