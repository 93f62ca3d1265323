namespace Failover.Cli.Tests.Following;

/// <summary>The exit code of the CLI, and everything that it printed.</summary>
internal sealed record CliRun(int ExitCode, string Output);
