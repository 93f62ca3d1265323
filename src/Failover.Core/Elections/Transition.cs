using Failover.Audit;
using Failover.Sessions;

namespace Failover.Elections;

/// <summary>Accumulates the state, events and audit records while one entry is applied.</summary>
internal sealed class Transition(ClusterState state, long index, long raftTerm, LogEntry entry)
{
    private readonly List<ClusterEvent> _events = [];
    private readonly List<AuditRecord> _records = [];

    public ClusterState State { get; private set; } = state;

    /// <summary>When the entry was proposed, by the coordinator's wall clock.</summary>
    public DateTimeOffset At => entry.At;

    public MemberState Member(string name) => State.Members.GetValueOrDefault(name) ?? new MemberState { Name = name };

    public ElectionState? Election(string name) => State.Elections.GetValueOrDefault(name);

    public void Set(MemberState member) => State = State with { Members = State.Members.SetItem(member.Name, member) };

    /// <summary>
    /// Forgets a non-voting member that has left, so that the state does not grow with every name ever used. A drain is retained.
    /// </summary>
    public void Forget(MemberState member)
    {
        State = State with
        {
            Members = member.Drained is null
                ? State.Members.Remove(member.Name)
                : State.Members.SetItem(member.Name, member with { HasLeft = true }),
            LastForgotten = Math.Max(State.LastForgotten, member.LastIncarnation),
        };

        // Elections that share a candidate map continue to share one. Otherwise each would have its own after the first deployment.
        var registered = State.Elections.Values.Where(election => election.Candidates.ContainsKey(member.Name)).ToArray();
        var remaining = registered.Select(election => election.Candidates).Distinct()
            .ToDictionary(candidates => candidates, candidates => candidates.Remove(member.Name));
        Set(Array.ConvertAll(registered, election => election with { Candidates = remaining[election.Candidates] }));
    }

    /// <summary>Set many elections in one call, because each call copies a path of the table's tree.</summary>
    public void Set(params ReadOnlySpan<ElectionState> elections) => State = State with { Elections = State.Elections.With(elections) };

    public void Remove(ElectionState election) => State = State with
    {
        Elections = State.Elections.Without(election.Name),
        LastRemovedTerm = Math.Max(State.LastRemovedTerm, election.Term),
    };

    public void RemovePartitionSet(string name) => State = State with { PartitionSets = State.PartitionSets.Remove(name) };

    public void RaiseTerms(long lowest) => State = State with { LowestTerm = lowest };

    public void RaiseFormat(int format) => State = State with { Format = format };

    public void Set(PartitionSet set) => State = State with { PartitionSets = State.PartitionSets.SetItem(set.Name, set) };

    public void Set(VoterList voters) => State = State with { Voters = voters };

    public long NextRequest()
    {
        State = State with { LastRequest = State.LastRequest + 1 };
        return State.LastRequest;
    }

    public void Emit(ClusterEvent change) => _events.Add(change);

    public void Audit(
        string verb,
        string? election = null,
        string? member = null,
        long term = 0,
        VacancyCause? cause = null,
        OperatorNote? by = null,
        string? reason = null,
        bool refused = false,
        string? from = null,
        PromotionRequest? about = null,
        string? detail = null,
        double? vacantMs = null)
    {
        var record = new AuditRecord
        {
            Number = State.Audit.Count + 1,
            Index = index,
            RaftTerm = raftTerm,
            At = entry.At,
            Coordinator = entry.Coordinator,
            Verb = verb,
            Election = election,
            Member = member,
            Term = term,
            Cause = cause,
            From = from,
            Request = about?.Number ?? 0,
            Revision = about?.Revision ?? 0,
            EvidenceDigest = about?.EvidenceDigest,
            Actor = by?.Actor,
            Method = by?.Method,
            Address = by?.Address,
            Reason = by?.Reason ?? reason,
            Detail = detail ?? (by?.Reason is null ? null : reason),
            Refused = refused,
            VacantMs = vacantMs,
        };
        State = State with { Audit = State.Audit.Append(record) };
        _records.Add(State.Audit.Newest);
    }

    /// <summary>Whether a command with this key already has a result, in which case it must not take effect again.</summary>
    public bool IsDuplicate(OperatorNote by) => State.Results.ContainsKey(by.Key);

    /// <summary>
    /// Stores the result of an operator command. The first result wins, even if the key was reused for a different command.
    /// </summary>
    public void Complete(
        OperatorNote by,
        OperatorOutcome outcome,
        string message,
        string? election = null,
        long term = 0,
        long request = 0,
        string? field = null,
        IReadOnlyList<double>? gapsMs = null)
    {
        if (IsDuplicate(by))
        {
            return;
        }

        var result = new OperatorResult(by.Key, outcome, message, election, term)
        {
            Digest = by.Digest,
            Request = request,
            Field = field,
            GapsMs = gapsMs,
        };
        var order = State.ResultOrder.Enqueue(by.Key);
        var results = State.Results.SetItem(by.Key, result);
        if (results.Count > ClusterState.ResultsLength)
        {
            order = order.Dequeue(out var oldest);
            results = results.Remove(oldest);
        }

        State = State with { Results = results, ResultOrder = order };
        Emit(new ClusterEvent.CommandCompleted(result));
    }

    public ApplyResult Finish() => new(State with { Index = index, Origin = State.Origin ?? entry.Origin }, _events, _records);
}
