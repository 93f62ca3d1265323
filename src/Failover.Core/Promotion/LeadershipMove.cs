namespace Failover.Promotion;

internal sealed record LeadershipMove(string Election, string From, string To);
