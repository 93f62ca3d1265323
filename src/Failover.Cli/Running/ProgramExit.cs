namespace Failover.Cli.Running;

/// <summary>How a run of the program ended.</summary>
/// <param name="Code">The exit code as a shell reports it: 128 + N after signal N, and 127 if the program could not be started.</param>
/// <param name="Description">A phrase that completes "The program".</param>
internal sealed record ProgramExit(int Code, string Description)
{
    public const int NotStartedCode = 127;

    /// <summary>Whether the guardian ended the run because <see cref="Deadlines.StopAt"/> had passed.</summary>
    public bool WasStopped { get; init; }

    public static ProgramExit WithCode(int code) => new(code, $"exited with code {code}");

    public static ProgramExit BySignal(int signal) => new(128 + signal, $"was ended by signal {signal}");

    public static ProgramExit NotStarted(string reason) => new(NotStartedCode, $"could not be started: {reason}");
}
