using Failover.Fencing;

namespace Failover.Tests.Fencing;

/// <summary>A volume mounted without cross-machine locks is detected from the Linux mount options.</summary>
public sealed class LocalLocksTests : IDisposable
{
    private readonly string _path = Path.GetTempFileName();

    [Theory]
    [InlineData("cifs //files/prices rw,vers=3.1.1,nobrl,actimeo=1", "nobrl")]
    [InlineData("nfs files:/prices rw,vers=3,nolock,addr=10.0.0.9,local_lock=all", "nolock")]
    [InlineData("nfs4 files:/prices rw,vers=4.2,local_lock=flock,addr=10.0.0.9", "local_lock=flock")]
    [InlineData("nfs4 files:/prices rw,vers=4.2,local_lock=none,addr=10.0.0.9", null)]
    [InlineData("ext4 /dev/sda1 rw", null)]
    public void A_mount_option_for_local_only_locks_is_detected(string volume, string? option)
    {
        string[] volumes =
        [
            "30 1 0:29 / / rw,relatime shared:1 - cifs //files/others rw,nobrl",
            $"31 30 0:30 / /mnt/price\\040lists rw,relatime shared:2 master:7 - {volume}",
        ];

        Assert.Equal(option, LocalLocks.FindOption(["pos:\t0", "flags:\t02100002", "mnt_id:\t31", "ino:\t12"], volumes));
    }

    [Fact]
    public void A_local_disk_has_no_such_option()
    {
        using var file = File.OpenHandle(_path);
        Assert.Null(LocalLocks.FindOption(file));
    }

    public void Dispose() => File.Delete(_path);
}
