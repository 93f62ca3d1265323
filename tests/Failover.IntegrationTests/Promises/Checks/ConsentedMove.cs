namespace Failover.IntegrationTests.Promises.Checks;

/// <summary>A successor that an operator agreed to, for the vacancy after a term.</summary>
internal sealed record ConsentedMove(string Election, long Term, string To);
