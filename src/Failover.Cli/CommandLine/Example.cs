namespace Failover.Cli.CommandLine;

/// <summary>A command line without the leading <c>failover</c>, and its description.</summary>
internal sealed record Example(string Line, string Description);
