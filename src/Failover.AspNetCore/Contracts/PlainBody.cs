namespace Failover.AspNetCore.Contracts;

/// <summary>The body of a command that has only the common fields.</summary>
internal sealed record PlainBody : CommandBody;
