using Failover.Elections;

namespace Failover.Following;

/// <summary>A request that a future voter probe other voters at the addresses that it would use for them.</summary>
/// <param name="Voters">The next voter set.</param>
/// <param name="Members">The voters to probe: those that are running.</param>
internal sealed record ReachabilityCheck(IReadOnlyList<Voter> Voters, IReadOnlyList<string> Members);
