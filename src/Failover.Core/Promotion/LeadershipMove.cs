namespace Failover.Promotion;

/// <summary>A planned move of a leadership.</summary>
internal sealed record LeadershipMove(string Election, string From, string To);
