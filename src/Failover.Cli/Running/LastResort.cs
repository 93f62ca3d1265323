using System.ComponentModel;
using System.IO.Pipes;
using System.Text;

namespace Failover.Cli.Running;

/// <summary>
/// A shell that kills the program when the guardian's end of a pipe closes. It shares no files with the wrapper and the guardian, so it
/// survives a fault that ends both. For the guardian only, and not thread-safe.
/// </summary>
/// <param name="hidden">A descriptor of the guardian that the shell must not inherit.</param>
#pragma warning disable CA1001 // The pipe must stay open until the process ends.
internal sealed class LastResort(int hidden)
#pragma warning restore CA1001
{
    private const string Shell = "/bin/sh";
    private const string Starting = "starting";

    /// <summary>
    /// The last line of its input is the program's group, or empty if no program runs. If /proc describes this PID namespace, it also kills
    /// the other groups of the session $1. It uses only built-in commands, and no word that a pkill for the wrapper would match.
    /// </summary>
    /// <remarks>
    /// The groups are suspended first and killed together. A supervisor that walks the process tree may kill this shell during its scan,
    /// and would not find the children of a process that the shell has already killed.
    /// </remarks>
    private const string Script = $$"""
        trap '' HUP INT QUIT TERM USR1 USR2
        exec >/dev/null 2>&1
        session=$1 group= groups=
        while read -r line; do group=$line; done
        [ -n "$group" ] || exit
        suspend_group() { kill -STOP "-$1"; groups="$groups -$1"; }
        [ "$group" = {{Starting}} ] || suspend_group "$group"
        [ /proc/self -ef /proc/$$ ] && for file in /proc/[0-9]*/stat; do
            last=
            while read -r line; do last=$line; done <"$file"
            set -- ${last##*") "}
            [ "$4" = "$session" ] && [ "$3" != $$ ] && suspend_group "$3"
        done
        kill -9 $groups
        """;

    private AnonymousPipeServerStream? _pipe;

    /// <summary>The shell's process id, or 0.</summary>
    public int Id { get; private set; }

    /// <summary>Why the shell could not be started, or null.</summary>
    public string? Problem { get; private set; }

    /// <summary>Announces that a program is about to start, and starts the shell unless it is running.</summary>
    public void Prepare()
    {
        if (Id == 0 || UnixProcess.HasExited(Id))
        {
            Start();
        }

        Write(Starting);
    }

    /// <summary>Sets the group to kill, or 0 for none.</summary>
    public void Watch(int group) => Write(group == 0 ? "" : $"{group}");

    private void Start()
    {
        _pipe?.Dispose();
        _pipe = new AnonymousPipeServerStream(PipeDirection.Out);
        using var input = _pipe.ClientSafePipeHandle;
        try
        {
            string[] command = [Shell, "-c", Script.ReplaceLineEndings("\n"), "last-resort", $"{Environment.ProcessId}"];
            (Id, Problem) = (UnixProcess.Spawn(command, hidden, (int)input.DangerousGetHandle()), null);
        }
        catch (Win32Exception error)
        {
            (Id, Problem) = (0, $"{Shell} cannot be started ({error.Message})");
        }
    }

    private void Write(string line)
    {
        try
        {
            _pipe?.Write(Encoding.ASCII.GetBytes(line + "\n"));
        }
        catch (IOException)
        {
            // The shell is not running. The next run starts another.
        }
    }
}
