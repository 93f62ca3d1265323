using Failover.Hosting;

namespace Failover.Tests.Hosting;

public sealed class WarmUpDirectoryTests
{
    [Fact]
    public void What_crashed_processes_left_is_removed_and_what_others_use_is_not()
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
