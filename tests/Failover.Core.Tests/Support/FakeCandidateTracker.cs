namespace Failover.Core.Tests.Support;

/// <summary>A stub of the coordinator's knowledge about candidates.</summary>
internal sealed class FakeCandidateTracker : ICandidateTracker
{
    public Dictionary<string, IneligibilityReason> Reasons { get; } = [];

    public Dictionary<string, long> Positions { get; } = [];

    public Dictionary<string, int> Leaderships { get; } = [];

    public HashSet<string> Starved { get; } = [];

    public string Coordinator { get; set; } = "";

    public IneligibilityReason? WhyUnavailable(SessionId session) => Reasons.TryGetValue(session.Member, out var reason) ? reason : null;

    public bool IsStarved(SessionId session) => Starved.Contains(session.Member);

    public long PositionOf(string election, string member) => Positions.GetValueOrDefault(member);

    public int PartitionsOf(string set, string member) => 0;

    public int LeadershipsOf(string member) => Leaderships.GetValueOrDefault(member);

    public int ProposalsOf(string member) => 0;

    public int ProposalsOf(string set, string member) => 0;
}
