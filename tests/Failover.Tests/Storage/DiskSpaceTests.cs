using System.Runtime.Versioning;
using Failover.Storage;

namespace Failover.Tests.Storage;

public sealed class DiskSpaceTests
{
    [Fact]
    public void A_directory_reports_the_free_space_of_its_disk() => Assert.True(DiskSpace.Free(Path.GetTempPath()) > 0);

    /// <summary>Root can read the folder, which is therefore empty.</summary>
    [Fact]
    [UnsupportedOSPlatform("windows")]
    public void An_unreadable_folder_does_not_hide_the_size_of_the_other_files()
    {
        Requires.Unix("POSIX permissions");
        using var directory = new TempDirectory();
        File.WriteAllBytes(directory.PathOf("member"), new byte[20]);
        File.WriteAllBytes(Path.Combine(Directory.CreateDirectory(directory.PathOf("raft")).FullName, "0"), new byte[100]);
        Directory.CreateDirectory(directory.PathOf("lost+found"), UnixFileMode.None);

        Assert.Equal(120, DiskSpace.Used(directory.FullName));
        Directory.Delete(directory.PathOf("lost+found"));
    }

    [Fact]
    public void A_directory_on_a_network_share_reports_the_free_space_of_the_share()
    {
        Assert.SkipUnless(OperatingSystem.IsWindows(), "Only Windows has paths to network shares.");

        // The administrative share of the local drive.
        var share = $@"\\localhost\{Path.GetTempPath().Replace(':', '$')}";
        Assert.SkipUnless(Directory.Exists(share), "This user may not use the machine's own shares.");

        Assert.True(DiskSpace.Free(share) > 0);
    }
}
