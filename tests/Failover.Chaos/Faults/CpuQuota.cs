using System.Diagnostics;
using System.Globalization;

namespace Failover.Chaos.Faults;

/// <summary>Limits processes to 5 % of a core until disposed. Uses a cgroup if permitted, and otherwise competing busy processes.</summary>
internal sealed class CpuQuota : IAsyncDisposable
{
    private const string Root = "/sys/fs/cgroup";
    private const int PeriodMicroseconds = 100_000;
    private const int QuotaMicroseconds = 5_000;
    private const int BurnersPerProcessor = 8;

    private readonly string? _group;
    private readonly string? _parent;
    private readonly int[] _processes;
    private readonly List<Process> _burners = [];

    private CpuQuota(int[] processes, string? parent, string? group)
    {
        _processes = processes;
        _parent = parent;
        _group = group;
    }

    /// <summary>The mechanism in use.</summary>
    public string Mechanism => _group is null ? "busy processes" : "a control group";

    public static CpuQuota Impose(params int[] processes)
    {
        // cgroup v1 has a separate CPU hierarchy; v2 has a unified one.
        foreach (var parent in new[] { $"{Root}/cpu", Root })
        {
            var group = string.Create(CultureInfo.InvariantCulture, $"{parent}/failover-chaos-{Environment.ProcessId}");
            try
            {
                return InGroup(processes, parent, group);
            }
            catch (Exception error) when (error is IOException or UnauthorizedAccessException)
            {
                if (Directory.Exists(group))
                {
                    Directory.Delete(group);
                }
            }
        }

        var quota = new CpuQuota(processes, null, null);
        for (var number = 0; number < Environment.ProcessorCount * BurnersPerProcessor; number++)
        {
            quota._burners.Add(Process.Start("sh", ["-c", "while :; do :; done"]));
        }

        return quota;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var burner in _burners)
        {
            burner.Kill();
            await burner.WaitForExitAsync();
            burner.Dispose();
        }

        if (_group is null)
        {
            return;
        }

        foreach (var process in _processes)
        {
            try
            {
                await File.WriteAllTextAsync($"{_parent}/cgroup.procs", Text(process));
            }
            catch (IOException)
            {
                // The process has exited.
            }
        }

        // The kernel may still be cleaning up the last process of the cgroup.
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(20));
        for (var tries = 0; tries < 100; tries++)
        {
            try
            {
                Directory.Delete(_group);
                return;
            }
            catch (IOException)
            {
                await timer.WaitForNextTickAsync();
            }
        }
    }

    private static CpuQuota InGroup(int[] processes, string parent, string group)
    {
        var isVersion1 = File.Exists($"{parent}/cpu.cfs_quota_us");
        if (!isVersion1 && !File.Exists($"{parent}/cgroup.controllers"))
        {
            throw new IOException($"{parent} is not a control group.");
        }

        Directory.CreateDirectory(group);
        if (isVersion1)
        {
            File.WriteAllText($"{group}/cpu.cfs_period_us", Text(PeriodMicroseconds));
            File.WriteAllText($"{group}/cpu.cfs_quota_us", Text(QuotaMicroseconds));
        }
        else
        {
            File.WriteAllText($"{parent}/cgroup.subtree_control", "+cpu");
            File.WriteAllText($"{group}/cpu.max", $"{Text(QuotaMicroseconds)} {Text(PeriodMicroseconds)}");
        }

        foreach (var process in processes)
        {
            File.WriteAllText($"{group}/cgroup.procs", Text(process));
        }

        return new CpuQuota(processes, parent, group);
    }

    private static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);
}
