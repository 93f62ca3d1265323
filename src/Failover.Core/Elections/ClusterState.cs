using System.Collections.Immutable;
using Failover.Audit;
using Failover.Sessions;
using Failover.Shared;

namespace Failover.Elections;

/// <summary>The replicated state, which is identical on all members that have applied the same log entries. Immutable.</summary>
internal sealed record ClusterState
{
    /// <summary>The number of operator command results that are retained for retries.</summary>
    public const int ResultsLength = 1_000;

    public static readonly ClusterState Initial = new();

    /// <summary>The index of the last applied entry.</summary>
    public long Index { get; init; }

    public ImmutableSortedDictionary<string, MemberState> Members { get; init; } = Ordinal.Empty<MemberState>();

    public ElectionTable Elections { get; init; } = ElectionTable.Empty;

    /// <summary>The partition sets, by name. Each partition has an election in <see cref="Elections"/>.</summary>
    public ImmutableSortedDictionary<string, PartitionSet> PartitionSets { get; init; } = Ordinal.Empty<PartitionSet>();

    /// <summary>Results of recent operator commands, by key.</summary>
    public ImmutableSortedDictionary<string, OperatorResult> Results { get; init; } = Ordinal.Empty<OperatorResult>();

    /// <summary>The keys of <see cref="Results"/>, oldest first.</summary>
    public ImmutableQueue<string> ResultOrder { get; init; } = [];

    /// <summary>The number of the most recently opened promotion request.</summary>
    public long LastRequest { get; init; }

    /// <summary>The voter set after a membership change, or null while the configured set applies.</summary>
    public VoterList? Voters { get; init; }

    /// <summary>
    /// The minimum term for new leaderships, because a recovered cluster may not know every term that was used (rule 9). 0 if the cluster
    /// has never been recovered.
    /// </summary>
    public long LowestTerm { get; init; }

    /// <summary>
    /// The highest term of any removed election. Every new election starts above it, so that one that is created again never reuses a term
    /// (rule 9), and no names have to be remembered.
    /// </summary>
    public long LastRemovedTerm { get; init; }

    /// <summary>The <see cref="DataFormat"/> that a member must support to read this state and the log. It never falls.</summary>
    public int Format
    {
        get => Math.Max(field, Voters is null ? DataFormat.Initial : DataFormat.WithVoterSet);
        init;
    }

    /// <summary>The generation of the current voter set.</summary>
    public long Generation => Voters?.Generation ?? VoterList.First;

    public AuditTrail Audit { get; init; } = AuditTrail.Empty;

    /// <summary>
    /// Distinguishes this history from that of another cluster with the same name, such as one bootstrapped after all data directories were
    /// deleted. Set by the first entry that carries an origin; an earlier release wrote none. A recovery extends it: see
    /// <see cref="ClusterHistory"/>.
    /// </summary>
    public string? Origin { get; init; }

    /// <summary>
    /// The highest incarnation of any forgotten member. New sessions of unknown members get higher incarnations, so that no session id is
    /// reused.
    /// </summary>
    public long LastForgotten { get; init; }

    /// <summary>The incarnation that a new session of this member must exceed.</summary>
    public long LastIncarnationOf(string member) => Members.TryGetValue(member, out var known) ? known.LastIncarnation : LastForgotten;

    /// <summary>Rule 9: the term that follows an election's last term, which is 0 before its first leader.</summary>
    public long TermAfter(long term) => Math.Max((term == 0 ? LastRemovedTerm : term) + 1, LowestTerm);

    /// <summary>Returns the names of the voters. The configured ones apply until the first membership change.</summary>
    public IReadOnlyCollection<string> VotersOr(IReadOnlyCollection<string> configured) => Voters?.Names ?? configured;

    /// <summary>Returns the partition that has this election, or null for any other name.</summary>
    public PartitionInfo? FindPartition(string election) => PartitionSet.Find(PartitionSets, election);

    /// <summary>
    /// Identifies the elections that are balanced together: a partition set, a group, or all others, for which it is empty.
    /// </summary>
    public string BalanceScopeOf(string election) =>
        NameSyntax.GroupOf(election) is { } group ? NameSyntax.AllOf(group) : FindPartition(election)?.Set ?? "";

    public VoterHealth HealthOfVoters(IReadOnlyCollection<string> configured)
    {
        var voters = VotersOr(configured);
        return new VoterHealth(voters.Count, [.. voters.Where(voter => SessionOf(voter) is null)]);
    }

    public SessionState? SessionOf(string member) => Members.TryGetValue(member, out var found) ? found.Session : null;

    /// <summary>Returns the open session with exactly this id, or null.</summary>
    public SessionState? Find(SessionId id) => SessionOf(id.Member) is { } session && session.Id == id ? session : null;

    public bool IsOpen(SessionId id) => Find(id) is not null;

    /// <summary>Whether the process that registered the candidate has an open session.</summary>
    public bool IsLive(Candidate candidate) => SessionOf(candidate.Member)?.Process == candidate.Process;
}
