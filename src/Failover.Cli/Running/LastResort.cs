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
    /// It runs in the background of a shell that exits, which removes it from the wrapper's process tree. A supervisor that kills that
    /// tree process by process misses the children of a process that ends meanwhile, so this shell must outlive it. In the
    /// background, $$ is still the id of the exited shell, and therefore of this process group.
    /// </remarks>
    private const string Script = $$"""
        trap '' HUP INT QUIT TERM USR1 USR2
        exec >/dev/null 2>&1 3<&0
        session=$1 group= listed=
        [ /proc/self -ef /proc/$$ ] && listed=yes
        {
            while read -r line; do group=$line; done
            [ -n "$group" ] || exit
            [ "$group" = {{Starting}} ] || kill -9 "-$group"
            [ -n "$listed" ] || exit
            for file in /proc/[0-9]*/stat; do
                last=
                while read -r line; do last=$line; done <"$file"
                set -- ${last##*") "}
                [ "$4" = "$session" ] && [ "$3" != $$ ] && kill -9 "-$3"
            done
        } <&3 &
        """;

    private AnonymousPipeServerStream? _pipe;

    /// <summary>The shell's process group, or 0. The process with this id has exited.</summary>
    public int Group { get; private set; }

    /// <summary>Why the shell could not be started, or null.</summary>
    public string? Problem { get; private set; }

    /// <summary>Announces that a program is about to start, and starts the shell unless it is running.</summary>
    public void Prepare()
    {
        if (!TryWrite(Starting))
        {
            Start();
            TryWrite(Starting);
        }
    }

    /// <summary>Sets the group to kill, or 0 for none.</summary>
    public void Watch(int group) => TryWrite(group == 0 ? "" : $"{group}");

    private void Start()
    {
        _pipe?.Dispose();
        _pipe = new AnonymousPipeServerStream(PipeDirection.Out);
        using var input = _pipe.ClientSafePipeHandle;
        try
        {
            string[] command = [Shell, "-c", Script.ReplaceLineEndings("\n"), "last-resort", $"{Environment.ProcessId}"];

            // Variables change what a shell does. With TMOUT, bash's read times out, which looks like a closed pipe.
            var id = UnixProcess.Spawn(command, variables: [], hidden, (int)input.DangerousGetHandle());
            if (UnixProcess.Wait(id) is { Code: not 0 } exit)
            {
                throw new Win32Exception($"it {exit.Description}");
            }

            (Group, Problem) = (id, null);
        }
        catch (Win32Exception error)
        {
            (Group, Problem) = (0, $"{Shell} cannot be started ({error.Message})");
        }
    }

    private bool TryWrite(string line)
    {
        try
        {
            _pipe?.Write(Encoding.ASCII.GetBytes(line + "\n"));
            return _pipe is not null;
        }
        catch (IOException)
        {
            // The shell is not running. The next run starts another.
            return false;
        }
    }
}
