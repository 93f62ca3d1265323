namespace Failover.AspNetCore.Routing;

/// <summary>A query parameter of an endpoint.</summary>
/// <param name="Name">Its name.</param>
/// <param name="IsInteger">Whether it is an integer instead of a string.</param>
/// <param name="Description">Its OpenAPI description, including the default and range.</param>
internal sealed record QueryParameter(string Name, bool IsInteger, string Description);
