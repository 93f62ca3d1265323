namespace Failover.IntegrationTests.Promises.Checks;

/// <summary>A leader service's own record that it has started.</summary>
internal sealed record ServiceRun(string Election, long Term, string Member);
