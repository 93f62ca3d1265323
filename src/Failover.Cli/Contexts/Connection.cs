namespace Failover.Cli.Contexts;

/// <summary>The servers and credentials, from the command line, the environment or a saved context.</summary>
internal sealed record Connection(IReadOnlyList<ServerAddress> Servers, HandlerSettings Handler, string? Token);
