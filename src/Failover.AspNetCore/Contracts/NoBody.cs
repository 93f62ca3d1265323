namespace Failover.AspNetCore.Contracts;

/// <summary>The body of a request that has no parameters.</summary>
internal sealed record NoBody;
