using System.ComponentModel;
using System.Runtime.InteropServices;

namespace Failover.HostChild;

/// <summary>Lowers and restores the resource limits of this process, on Linux. Other processes are not affected.</summary>
internal sealed partial class ResourceLimits
{
    private const int Processes = 6;
    private const int OpenFiles = 7;
    private const uint Nobody = 65534;
    private const uint Unchanged = uint.MaxValue;

    /// <summary>The standard streams, which are open. A limit of 0 would also make every call of <c>poll</c> fail.</summary>
    private const ulong StandardHandles = 3;

    private readonly Limit _processes = Get(Processes);
    private readonly Limit _openFiles = Get(OpenFiles);

    /// <summary>Returns true if a thread can indeed no longer be started.</summary>
    public bool ForbidThreads()
    {
        // The limit does not apply if the real user is root. The effective user stays, and with it the access to files.
        if (Environment.IsPrivilegedProcess)
        {
            Check(SetUsers(Nobody, Unchanged));
        }

        Check(SetLimit(Processes, _processes with { Soft = 0 }));
        try
        {
            new Thread(() => { }).Start();
            return false;
        }
        catch (OutOfMemoryException)
        {
            return true;
        }
    }

    /// <summary>Returns true if a handle can indeed no longer be opened.</summary>
    public bool ForbidHandles()
    {
        Check(SetLimit(OpenFiles, _openFiles with { Soft = StandardHandles }));
        return Duplicate(0) < 0;
    }

    public void Restore()
    {
        Check(SetLimit(Processes, _processes));
        Check(SetLimit(OpenFiles, _openFiles));
    }

    private static Limit Get(int resource)
    {
        Check(GetLimit(resource, out var limit));
        return limit;
    }

    private static void Check(int result)
    {
        if (result != 0)
        {
            throw new Win32Exception();
        }
    }

    [LibraryImport("libc", EntryPoint = "getrlimit", SetLastError = true)]
    private static partial int GetLimit(int resource, out Limit limit);

    [LibraryImport("libc", EntryPoint = "setrlimit", SetLastError = true)]
    private static partial int SetLimit(int resource, in Limit limit);

    [LibraryImport("libc", EntryPoint = "setreuid", SetLastError = true)]
    private static partial int SetUsers(uint real, uint effective);

    [LibraryImport("libc", EntryPoint = "dup")]
    private static partial int Duplicate(int handle);

    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct Limit(ulong Soft, ulong Hard);
}
