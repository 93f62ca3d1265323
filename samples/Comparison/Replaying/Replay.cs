namespace Comparison.Replaying;

/// <summary>A Raft election, step by step.</summary>
/// <param name="Winner">The new coordinator.</param>
/// <param name="RaftTerm">Its Raft term.</param>
/// <param name="Frames">The steps, from before the failure to the first heartbeat.</param>
/// <param name="BeganWithCrash">Whether the first candidate had confirmed the coordinator's crash.</param>
/// <param name="HadTimerOrPreVote">Whether any round followed a timeout or began with a pre-vote.</param>
internal sealed record Replay(string Winner, long RaftTerm, IReadOnlyList<ReplayFrame> Frames, bool BeganWithCrash, bool HadTimerOrPreVote);
