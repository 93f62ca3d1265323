using Failover.Hosting;

namespace Failover.Tests.Hosting;

public sealed class WarmUpDirectoryTests
{
    [Fact]
    public void Directories_of_crashed_processes_are_removed_and_those_in_use_are_kept()
    {
        var left = Directory.CreateTempSubdirectory(WarmUpDirectory.Prefix);
        File.WriteAllText(Path.Combine(left.FullName, "lock"), "");
        left.LastWriteTimeUtc = DateTime.UnixEpoch;

        using (var used = new WarmUpDirectory())
        using (var own = new WarmUpDirectory())
        {
            Assert.False(Directory.Exists(left.FullName));
            Assert.True(Directory.Exists(used.Path));
            Assert.True(Directory.Exists(own.Path));
        }
    }
}
