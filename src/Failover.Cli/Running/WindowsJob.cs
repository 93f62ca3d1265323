using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Runtime.Versioning;
using Microsoft.Win32.SafeHandles;

namespace Failover.Cli.Running;

/// <summary>
/// The processes in a guardian's job object, except the guardian. Only the wrapper keeps a handle to the job, so Windows ends all of them
/// when the wrapper dies.
/// </summary>
/// <param name="owned">The wrapper's handle, or null in the guardian, which opens the job by name for each query.</param>
/// <param name="guardian">The guardian's process id.</param>
[SupportedOSPlatform("windows")]
internal sealed partial class WindowsJob(SafeHandle? owned, int guardian) : ProcessGroup
{
    private const int BasicProcessIdList = 3;
    private const int ExtendedLimitInformation = 9;
    private const int KillOnJobClose = 0x2000;
    private const int QueryAccess = 4;
    private const int AlreadyExists = 183;
    private const int MoreData = 234;
    private const int CtrlBreak = 1;
    private const int TerminateAccess = 1;

    /// <summary>The size of one page of process ids. A larger job is killed in several rounds.</summary>
    private const int MaxIds = 1024;

    public override bool IsEmpty => FindProcesses().Length == 0;

    /// <summary>Puts a guardian into a new job, which the processes that it starts later inherit.</summary>
    public static WindowsJob Create(Process guardian)
    {
        // JOBOBJECT_EXTENDED_LIMIT_INFORMATION, whose LimitFlags follow two 64-bit times.
        var limits = new int[(Environment.Is64BitProcess ? 144 : 112) / sizeof(int)];
        limits[4] = KillOnJobClose;
        var job = CreateJobObjectW(attributes: 0, NameOf(guardian.Id));
        return !job.IsInvalid
            && Marshal.GetLastPInvokeError() != AlreadyExists
            && SetInformationJobObject(job, ExtendedLimitInformation, limits, limits.Length * sizeof(int))
            && AssignProcessToJobObject(job, guardian.SafeHandle)
                ? new WindowsJob(job, guardian.Id)
                : throw new Win32Exception();
    }

    public static WindowsJob OfThisProcess() => new(owned: null, Environment.ProcessId);

    public override (int Id, Func<ProgramExit> Wait) Start(string[] command)
    {
        var process = Process.Start(new ProcessStartInfo(command[0], command[1..]) { RedirectStandardInput = true })!;
        process.StandardInput.Close();
        return (process.Id, Wait);

        ProgramExit Wait()
        {
            using (process)
            {
                process.WaitForExit();
                return ProgramExit.WithCode(process.ExitCode);
            }
        }
    }

    /// <summary>Sends Ctrl+Break to the guardian's console process group. The guardian itself ignores it.</summary>
    public override void Terminate() => GenerateConsoleCtrlEvent(CtrlBreak, guardian);

    protected override bool KillRemaining()
    {
        var ids = FindProcesses();
        foreach (var id in ids)
        {
            using var process = OpenProcess(TerminateAccess, inherit: false, id);
            TerminateProcess(process, ExitCode.Failed);
        }

        return ids.Length > 0;
    }

    private static string NameOf(int guardian) => $"Failover.Guardian.{guardian}";

    private int[] FindProcesses()
    {
        using var opened = owned is null ? OpenJobObjectW(QueryAccess, inherit: false, NameOf(guardian)) : null;
        var job = (owned ?? opened) is { IsInvalid: false } handle ? handle : throw new Win32Exception();

        // JOBOBJECT_BASIC_PROCESS_ID_LIST: two 32-bit counts, followed by pointer-sized ids.
        var header = 2 * sizeof(int) / nint.Size;
        var list = new nint[header + MaxIds];
        return QueryInformationJobObject(job, BasicProcessIdList, list, list.Length * nint.Size, returnLength: 0)
            || Marshal.GetLastPInvokeError() == MoreData
                ? [.. list.Skip(header).Select(id => (int)id).Where(id => id != 0 && id != guardian)]
                : throw new Win32Exception();
    }

    [LibraryImport("kernel32", SetLastError = true, StringMarshalling = StringMarshalling.Utf16)]
    private static partial SafeWaitHandle CreateJobObjectW(nint attributes, string name);

    [LibraryImport("kernel32", SetLastError = true, StringMarshalling = StringMarshalling.Utf16)]
    private static partial SafeWaitHandle OpenJobObjectW(int access, [MarshalAs(UnmanagedType.Bool)] bool inherit, string name);

    [LibraryImport("kernel32", SetLastError = true)]
    [return: MarshalAs(UnmanagedType.Bool)]
    private static partial bool SetInformationJobObject(SafeHandle job, int kind, [In] int[] information, int length);

    [LibraryImport("kernel32", SetLastError = true)]
    [return: MarshalAs(UnmanagedType.Bool)]
    private static partial bool QueryInformationJobObject(SafeHandle job, int kind, [Out] nint[] result, int length, nint returnLength);

    [LibraryImport("kernel32", SetLastError = true)]
    [return: MarshalAs(UnmanagedType.Bool)]
    private static partial bool AssignProcessToJobObject(SafeHandle job, SafeHandle process);

    [LibraryImport("kernel32")]
    private static partial SafeProcessHandle OpenProcess(int access, [MarshalAs(UnmanagedType.Bool)] bool inherit, int id);

    [LibraryImport("kernel32")]
    [return: MarshalAs(UnmanagedType.Bool)]
    private static partial bool TerminateProcess(SafeHandle process, int code);

    [LibraryImport("kernel32")]
    [return: MarshalAs(UnmanagedType.Bool)]
    private static partial bool GenerateConsoleCtrlEvent(int kind, int group);
}
