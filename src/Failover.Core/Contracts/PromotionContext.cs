namespace Failover;

/// <summary>The input to a promotion policy. Immutable.</summary>
/// <param name="Election">The name of the election.</param>
/// <param name="Term">The term of the last leadership. A promotion starts a higher term.</param>
/// <param name="Evidence">The cause of the vacancy, what is known about the previous leader, and the candidates, best first.</param>
/// <param name="History">The latest leaderships, oldest first; at most 32.</param>
public sealed record PromotionContext(string Election, long Term, Evidence Evidence, IReadOnlyList<TermRecord> History);
