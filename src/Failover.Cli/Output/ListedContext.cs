namespace Failover.Cli.Output;

/// <summary>The JSON output for a context, which omits the token.</summary>
internal sealed record ListedContext(string Name, bool Current, IReadOnlyList<string> Servers, bool HasToken);
