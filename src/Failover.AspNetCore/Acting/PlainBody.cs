namespace Failover.AspNetCore.Acting;

/// <summary>The body of a command that has only the common fields.</summary>
internal sealed record PlainBody : ActBody;
