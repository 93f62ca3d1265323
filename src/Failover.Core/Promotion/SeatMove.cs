namespace Failover.Promotion;

/// <summary>A planned move of a leadership.</summary>
internal sealed record SeatMove(string Election, string From, string To);
