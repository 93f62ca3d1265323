namespace Comparison.Replaying;

/// <summary>One step of a replay, with the state of the cluster after it.</summary>
/// <param name="Phase">The name of the step in the progress bar.</param>
/// <param name="Title">What happened.</param>
/// <param name="Text">The explanation, for a viewer who does not know Raft.</param>
internal sealed record ReplayFrame(string Phase, string Title, string Text)
{
    /// <summary>The real time since the failure, or null before it.</summary>
    public double? Milliseconds { get; init; }

    /// <summary>The number of the campaign, counted over all members, or 0 before the first.</summary>
    public int Round { get; init; }

    /// <summary>The member that acts in this step.</summary>
    public string? Actor { get; init; }

    public IReadOnlyList<Node> Nodes { get; init; } = [];

    public IReadOnlyList<Message> Messages { get; init; } = [];

    /// <summary>The votes of the latest round, or null before the first.</summary>
    public Count? Votes { get; init; }

    /// <summary>The application's leader, or null.</summary>
    public string? Leader { get; init; }

    /// <summary>Whether the step is about the members' election timers.</summary>
    public bool ShowsTimers { get; init; }

    /// <summary>Whether the step is about the members' logs.</summary>
    public bool ShowsLogs { get; init; }

    /// <summary>A member.</summary>
    /// <param name="Name">Its name.</param>
    /// <param name="Role"><c>follower</c>, <c>candidate</c> or <c>coordinator</c>.</param>
    /// <param name="RaftTerm">The latest Raft term that it has recorded, or 0.</param>
    /// <param name="Fault">The fault that is applied to it, or null.</param>
    /// <param name="Note">Its latest action, such as its vote.</param>
    internal sealed record Node(string Name, string Role, long RaftTerm, string? Fault = null, string Note = "")
    {
        /// <summary>The Raft term that it is asking votes for, until it has stored that term. Null for other members.</summary>
        public long? PendingTerm { get; init; }

        /// <summary>Its election timer, or null if none is running or recorded.</summary>
        public ElectionTimer? Timer { get; init; }

        /// <summary>Whether it knows that the coordinator is gone, and therefore does not wait for its timer.</summary>
        public bool SkipsTimer { get; init; }

        /// <summary>The last entry of its log, or null if that is not recorded.</summary>
        public LastEntry? Log { get; init; }
    }

    internal sealed record ElectionTimer(long RemainingMs, long TimeoutMs);

    internal sealed record LastEntry(long Index, long RaftTerm);

    /// <summary>An arrow. Its kind is <c>heartbeat</c>, <c>request</c>, <c>yes</c> or <c>no</c>.</summary>
    internal sealed record Message(string From, string To, string Kind, string Label);

    /// <summary>The members that have granted and denied a candidate's request so far.</summary>
    internal sealed record Count(
        string Candidate, long RaftTerm, bool IsPreVote, long Needed, IReadOnlyList<string> Granted, IReadOnlyList<string> Denied)
    {
        /// <summary>Whether the candidate can still vote for itself. That vote joins <see cref="Granted"/> when it takes office.</summary>
        public bool IsOwnPending { get; init; }
    }
}
