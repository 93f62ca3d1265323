namespace Failover.Cli.Tests.Running;

/// <summary>One run of the test program, as it announced itself.</summary>
internal sealed record ProgramRun(long Term, string Member, int Guardian, int Child, int Grandchild);
