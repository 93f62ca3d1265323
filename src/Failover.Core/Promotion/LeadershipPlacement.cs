namespace Failover.Promotion;

/// <summary>
/// An election and the members that may lead it, as input to balancing. Without holders the leadership stays; otherwise it must move unless
/// its leader is one of them.
/// </summary>
internal sealed record LeadershipPlacement(string Election, string Leader, IReadOnlyCollection<string> Holders);
