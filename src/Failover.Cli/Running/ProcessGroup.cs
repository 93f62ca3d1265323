namespace Failover.Cli.Running;

/// <summary>
/// The program and its descendants. They are identified by their guardian, so the wrapper can find them even if the guardian dies before
/// it reports the program's process id.
/// </summary>
internal abstract class ProcessGroup
{
    private const int MaxPollMs = 100;

    /// <summary>Whether all processes have ended.</summary>
    public abstract bool IsEmpty { get; }

    /// <summary>Starts a program with this process's environment and output streams, and without input. For the guardian only.</summary>
    /// <returns>The process id, and a function that blocks until the process exits.</returns>
    /// <exception cref="System.ComponentModel.Win32Exception">The program cannot be started.</exception>
    public abstract (int Id, Func<ProgramExit> Wait) Start(string[] command);

    /// <summary>Uses a trial process, which was just started, to find what cannot be guaranteed in this environment.</summary>
    /// <returns>A message for each limitation.</returns>
    /// <exception cref="System.ComponentModel.Win32Exception">The trial process has failed.</exception>
    public virtual IEnumerable<string> Examine(int trial) => [];

    /// <summary>Records the program's process id, or 0 after its run.</summary>
    public virtual void Track(int program)
    {
    }

    /// <summary>Sends a signal to the program, but not to its descendants. Returns false if it is not running.</summary>
    public virtual bool Forward(int signal) => false;

    /// <summary>Signals all processes to stop.</summary>
    public abstract void Terminate();

    /// <summary>Kills all processes, and blocks until they have ended.</summary>
    public void Kill()
    {
        for (var attempt = 1; KillRemaining(); attempt++)
        {
#pragma warning disable RS0030 // No event signals the exit of a process that is not a child.
            Thread.Sleep(Math.Min(attempt, MaxPollMs));
#pragma warning restore RS0030
        }
    }

    /// <summary>Starts killing all processes. Returns false if there are none.</summary>
    protected abstract bool KillRemaining();
}
