using System.Collections.Immutable;
using Failover.Audit;
using Failover.Sessions;

namespace Failover.Elections;

/// <summary>The replicated state: what every member knows after the same log entries. Immutable.</summary>
internal sealed record ClusterState
{
    /// <summary>How many results of operator commands are kept to answer repetitions.</summary>
    public const int ResultsLength = 1_000;

    public static readonly ClusterState Initial = new();

    /// <summary>The index of the last applied entry.</summary>
    public long Index { get; init; }

    public ImmutableSortedDictionary<string, MemberState> Members { get; init; } = Ordinal.Empty<MemberState>();

    public ElectionTable Elections { get; init; } = ElectionTable.Empty;

    /// <summary>Results of recent operator commands, by key.</summary>
    public ImmutableSortedDictionary<string, OperatorResult> Results { get; init; } = Ordinal.Empty<OperatorResult>();

    /// <summary>The keys of <see cref="Results"/>, oldest first.</summary>
    public ImmutableQueue<string> ResultOrder { get; init; } = [];

    /// <summary>The number of the newest promotion request there ever was.</summary>
    public long LastRequest { get; init; }

    /// <summary>The members that vote, if operators have changed the list; null while the settings say who does.</summary>
    public VoterList? Voters { get; init; }

    /// <summary>
    /// No leadership gets a lower term than this: what a recovered cluster knows of its terms may not be all (rule 9). 0 while it never was.
    /// </summary>
    public long LowestTerm { get; init; }

    /// <summary>Which list of members that vote is the present one.</summary>
    public long Generation => Voters?.Generation ?? VoterList.First;

    public AuditTrail Audit { get; init; } = AuditTrail.Empty;

    /// <summary>
    /// Tells this history from that of another cluster of the same name, as there is when all data directories were deleted. The first entry
    /// that has one decides; an earlier release wrote none. A recovery extends it: see <see cref="ClusterHistory"/>.
    /// </summary>
    public string? Origin { get; init; }

    /// <summary>
    /// The greatest incarnation of a member that is forgotten. Later sessions of whoever is not remembered get greater ones, so that no
    /// session id is used twice.
    /// </summary>
    public long LastForgotten { get; init; }

    /// <summary>The incarnation that a new session of this member must exceed.</summary>
    public long LastIncarnationOf(string member) => Members.TryGetValue(member, out var known) ? known.LastIncarnation : LastForgotten;

    /// <summary>The names of the members that vote.</summary>
    /// <param name="configured">Those of the settings, which count until operators change the list.</param>
    public IReadOnlyCollection<string> VotersOr(IReadOnlyCollection<string> configured) => Voters?.Names ?? configured;

    public SessionState? SessionOf(string member) => Members.TryGetValue(member, out var found) ? found.Session : null;

    /// <summary>The open session of that very id, or null.</summary>
    public SessionState? Find(SessionId id) => SessionOf(id.Member) is { } session && session.Id == id ? session : null;

    public bool IsOpen(SessionId id) => Find(id) is not null;
}
