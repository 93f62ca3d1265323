using Failover.Leases;

namespace Failover.Tests.Leases;

public sealed class CpuQuotaTests : IDisposable
{
    private readonly TempDirectory _root = new();

    [Fact]
    public void Cgroup_v2_has_the_lowest_limit_of_the_group_and_its_ancestors()
    {
        Write("cgroup", "0::/pod/container\n");
        Write("fs/pod/container/cpu.max", "200000 100000\n");
        Write("fs/pod/cpu.max", "10000 100000\n");
        Write("fs/pod/cpu.stat", "usage_usec 9\nnr_throttled 3\nthrottled_usec 250000\n");

        Assert.Equal((0.1, TimeSpan.FromMilliseconds(250)), (Find()!.Cores, Find()!.ReadThrottledTime()));
    }

    [Fact]
    public void Cgroup_v1_in_a_container_has_the_limit_at_the_root()
    {
        Write("cgroup", "5:cpuset:/other\n4:cpu,cpuacct:/docker/abc\n0::/\n");
        Write("fs/cpu/cpu.cfs_quota_us", "50000\n");
        Write("fs/cpu/cpu.cfs_period_us", "100000\n");
        Write("fs/cpu/cpu.stat", "nr_throttled 3\nthrottled_time 250000000\n");

        Assert.Equal((0.5, TimeSpan.FromMilliseconds(250)), (Find()!.Cores, Find()!.ReadThrottledTime()));
    }

    [Fact]
    public void Missing_files_and_unlimited_groups_have_no_quota()
    {
        Assert.Null(Find());

        Write("cgroup", "1:cpu:/\n0::/\n");
        Write("fs/cpu.max", "max 100000\n");
        Write("fs/cpu/cpu.cfs_quota_us", "-1\n");
        Write("fs/cpu/cpu.cfs_period_us", "100000\n");
        Assert.Null(Find());
    }

    public void Dispose() => _root.Dispose();

    private CpuQuota? Find() => CpuQuota.Find(_root.PathOf("cgroup"), _root.PathOf("fs"));

    private void Write(string name, string content)
    {
        var path = _root.PathOf(name);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, content);
    }
}
