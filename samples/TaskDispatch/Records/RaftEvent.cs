namespace TaskDispatch.Records;

/// <summary>One of Failover's log events about a Raft election.</summary>
/// <param name="Id">The event id.</param>
/// <param name="At">When it happened, by the wall clock. This orders the events of all members on one machine.</param>
/// <param name="Properties">The event's properties as text, by name.</param>
public sealed record RaftEvent(int Id, DateTimeOffset At, IReadOnlyDictionary<string, string> Properties);
