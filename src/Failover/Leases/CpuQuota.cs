using System.Globalization;

namespace Failover.Leases;

/// <summary>The CPU limit of a Linux control group, as Docker, Kubernetes and systemd set it.</summary>
/// <param name="Cores">The limit as a number of cores.</param>
/// <param name="StatisticsFile">The control group's <c>cpu.stat</c>.</param>
internal sealed record CpuQuota(double Cores, string StatisticsFile)
{
    /// <summary>The lowest limit that applied to this process at startup, or null if there is none or it cannot be read.</summary>
    public static CpuQuota? OfProcess { get; } = OperatingSystem.IsLinux() ? Find("/proc/self/cgroup", "/sys/fs/cgroup") : null;

    /// <summary>Returns the lowest limit of a process's control group and its ancestors, in cgroup v1 or v2.</summary>
    /// <param name="groupsFile">Lists the process's groups as <c>ID:CONTROLLERS:PATH</c>.</param>
    /// <param name="mount">Where the hierarchies are mounted.</param>
    public static CpuQuota? Find(string groupsFile, string mount) => Read(groupsFile)
        .Split('\n')
        .Select(line => line.Split(':', 3))
        .Where(group => group is [_, var controllers, _] && (controllers.Length == 0 || controllers.Split(',').Contains("cpu")))
        .SelectMany(group => DirectoriesOf(group[1].Length == 0 ? mount : Path.Join(mount, "cpu"), group[2]))
        .Select(ReadLimit)
        .OfType<CpuQuota>()
        .MinBy(quota => quota.Cores);

    /// <summary>Returns the total time for which the limit has suspended the control group.</summary>
    public TimeSpan ReadThrottledTime()
    {
        var words = Words(StatisticsFile);
        return TimeSpan.FromMicroseconds(NumberAfter("throttled_usec") ?? (NumberAfter("throttled_time") / 1_000) ?? 0);

        long? NumberAfter(string key)
        {
            var index = Array.IndexOf(words, key);
            return index >= 0 ? Number(words, index + 1) : null;
        }
    }

    /// <summary>Includes the root, because a container may see its own group there and the host's path in the list.</summary>
    private static IEnumerable<string> DirectoriesOf(string root, string path)
    {
        for (var rest = path; !string.IsNullOrEmpty(rest); rest = Path.GetDirectoryName(rest))
        {
            yield return Path.Join(root, rest);
        }
    }

    private static CpuQuota? ReadLimit(string directory)
    {
        // The quota and the period in microseconds. Without a limit, the quota is "max" in v2 and -1 in v1.
        string[] words = [.. WordsOf("cpu.max"), .. WordsOf("cpu.cfs_quota_us"), .. WordsOf("cpu.cfs_period_us")];
        return (Number(words, 0), Number(words, 1)) is ({ } quota and > 0, { } period and > 0)
            ? new CpuQuota((double)quota / period, Path.Join(directory, "cpu.stat"))
            : null;

        string[] WordsOf(string name) => Words(Path.Join(directory, name));
    }

    private static long? Number(string[] words, int index) =>
        long.TryParse(words.ElementAtOrDefault(index), CultureInfo.InvariantCulture, out var number) ? number : null;

    private static string[] Words(string file) => Read(file).Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries);

    private static string Read(string file)
    {
        try
        {
            return File.Exists(file) ? File.ReadAllText(file) : "";
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return "";
        }
    }
}
