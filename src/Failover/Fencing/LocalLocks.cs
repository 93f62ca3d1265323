using System.Globalization;
using Microsoft.Win32.SafeHandles;

namespace Failover.Fencing;

/// <summary>
/// Detects Linux network volumes that are mounted with local-only locking. Such a lock excludes processes on this machine, but silently
/// fails to exclude other machines.
/// </summary>
internal static class LocalLocks
{
    /// <summary>The SMB and NFS mount options that make locks local.</summary>
    private static readonly string[] Options = ["nobrl", "nolock", "local_lock=flock", "local_lock=all"];

    /// <summary>Returns the mount option that hides an open file's locks from other machines, or null if there is none.</summary>
    public static string? FindOption(SafeFileHandle file)
    {
        try
        {
            return OperatingSystem.IsLinux()
                ? FindOption(
                    File.ReadLines(string.Create(CultureInfo.InvariantCulture, $"/proc/self/fdinfo/{file.DangerousGetHandle()}")),
                    File.ReadLines("/proc/self/mountinfo"))
                : null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return null; // Without /proc the mount options are unknown.
        }
    }

    /// <summary>Implements <see cref="FindOption(SafeFileHandle)"/> on the lines of fdinfo and mountinfo; see proc(5).</summary>
    internal static string? FindOption(IEnumerable<string> file, IEnumerable<string> volumes)
    {
        const string Id = "mnt_id:";
        var id = file.FirstOrDefault(line => line.StartsWith(Id, StringComparison.Ordinal))?[Id.Length..].Trim();
        var volume = volumes.Select(line => line.Split(' ')).FirstOrDefault(volume => volume[0] == id);
        return volume?[^1].Split(',').Intersect(Options).FirstOrDefault();
    }
}
