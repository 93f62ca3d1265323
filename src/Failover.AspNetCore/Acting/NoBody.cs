namespace Failover.AspNetCore.Acting;

/// <summary>The body of a request that has no parameters.</summary>
internal sealed record NoBody;
