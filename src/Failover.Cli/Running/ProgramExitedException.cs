namespace Failover.Cli.Running;

/// <summary>The program ended unexpectedly.</summary>
internal sealed class ProgramExitedException(ProgramExit exit) : Exception($"The program {exit.Description}.")
{
    /// <summary>Omits the wrapper's stack trace, which explains nothing, and whose formatting would delay the failover.</summary>
    public override string ToString() => Message;
}
