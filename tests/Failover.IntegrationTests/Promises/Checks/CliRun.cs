namespace Failover.IntegrationTests.Promises.Checks;

/// <summary>The exit code of a run of the CLI, and what it wrote to both streams.</summary>
internal sealed record CliRun(int ExitCode, string Output);
