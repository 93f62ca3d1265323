using Failover.Storage;

namespace Failover.Tests.Storage;

public sealed class DiskSpaceTests
{
    [Fact]
    public void A_directory_reports_the_free_space_of_its_disk() => Assert.True(DiskSpace.Free(Path.GetTempPath()) > 0);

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
