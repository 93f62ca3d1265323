namespace Failover.AspNetCore.Routing;

/// <summary>A query parameter of an endpoint.</summary>
internal sealed record QueryParameter(string Name, bool IsInteger, string Description);
