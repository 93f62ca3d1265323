namespace Failover.IntegrationTests.Promises.Checks;

/// <summary>The operator and the reason in an audit record.</summary>
internal sealed record Signature(string Actor, string Reason);
