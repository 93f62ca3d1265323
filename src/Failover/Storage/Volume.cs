using System.Text.RegularExpressions;

namespace Failover.Storage;

/// <summary>Describes the volume of a path in terms that an operator recognizes.</summary>
internal static partial class Volume
{
    private const string LinuxMounts = "/proc/self/mounts";

    /// <summary>Ends a cycle of links. Linux has the same limit.</summary>
    private const int MaxLinkDepth = 40;

    /// <summary>
    /// Returns the device or network share and its mount point, such as <c>nas:/export at /data</c>, or only the mount point if the device
    /// is unknown. Does not access the disk.
    /// </summary>
    public static string Describe(string path)
    {
        try
        {
            return OperatingSystem.IsLinux()
                ? FindIn(File.ReadLines(LinuxMounts), path)
                : DriveInfo.GetDrives().Select(drive => drive.Name).Where(place => Contains(place, path)).MaxBy(place => place.Length)
                    ?? Path.GetPathRoot(path)!;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return Path.GetPathRoot(path)!;
        }
    }

    /// <summary>Resolves the symbolic links in a path.</summary>
    /// <exception cref="IOException">A link cannot be resolved.</exception>
    public static string Follow(string path) => Follow(path, depth: 0);

    /// <summary>
    /// Finds the volume in the lines of <c>/proc/mounts</c>, which begin with device and mount point, and escape spaces as \040.
    /// </summary>
    internal static string FindIn(IEnumerable<string> mounts, string path)
    {
        // If two mounts share a mount point, the later one hides the earlier one.
        var found = mounts
            .Select(line => line.Split(' '))
            .Where(fields => fields.Length > 1)
            .Select(fields => (Device: Unescape(fields[0]), MountPoint: Unescape(fields[1])))
            .Where(mount => Contains(mount.MountPoint, path))
            .Aggregate((Device: "", MountPoint: ""), (best, mount) => mount.MountPoint.Length >= best.MountPoint.Length ? mount : best);
        return found.MountPoint.Length == 0 ? "/" : $"{found.Device} at {found.MountPoint}";
    }

    private static string Follow(string path, int depth)
    {
        if (depth > MaxLinkDepth)
        {
            throw new IOException($"'{path}' has too many levels of symbolic links.");
        }

        var real = Path.GetPathRoot(path)!;
        foreach (var part in path[real.Length..].Split(Path.DirectorySeparatorChar, StringSplitOptions.RemoveEmptyEntries))
        {
            real = Path.Combine(real, part);
            if (Directory.ResolveLinkTarget(real, returnFinalTarget: false) is { } target)
            {
                // The target's own path can contain links, as every temporary directory on macOS does.
                real = Follow(target.FullName, depth + 1);
            }
        }

        return real;
    }

    private static bool Contains(string place, string path)
    {
        var comparison = OperatingSystem.IsWindows() ? StringComparison.OrdinalIgnoreCase : StringComparison.Ordinal;
        var folder = Path.EndsInDirectorySeparator(place) ? place : place + Path.DirectorySeparatorChar;
        return (path + Path.DirectorySeparatorChar).StartsWith(folder, comparison);
    }

    private static string Unescape(string field) =>
        OctalEscape().Replace(field, escape => ((char)Convert.ToInt32(escape.Value[1..], 8)).ToString());

    [GeneratedRegex(@"\\[0-7]{3}")]
    private static partial Regex OctalEscape();
}
