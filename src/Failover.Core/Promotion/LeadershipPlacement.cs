namespace Failover.Promotion;

/// <summary>An election that has a leader, as input to balancing.</summary>
/// <param name="Election">The name of the election.</param>
/// <param name="Leader">Its current leader.</param>
/// <param name="Holders">
/// The members that may lead it. If empty, the leadership stays; otherwise it must move unless the leader is included.
/// </param>
internal sealed record LeadershipPlacement(string Election, string Leader, IReadOnlyCollection<string> Holders);
