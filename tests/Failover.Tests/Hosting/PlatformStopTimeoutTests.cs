using Failover.Hosting;

namespace Failover.Tests.Hosting;

/// <summary>Who may kill a host that is still handing over.</summary>
public sealed class PlatformStopTimeoutTests
{
    [Theory]
    [InlineData("KUBERNETES_SERVICE_HOST", 30, "Kubernetes")]
    [InlineData("KUBERNETES_SERVICE_HOST", 25, null)]
    [InlineData("DOTNET_RUNNING_IN_CONTAINER", 30, "Docker")]
    [InlineData("DOTNET_RUNNING_IN_CONTAINER", 5, null)]
    [InlineData("NOTIFY_SOCKET", 30, null)]
    [InlineData("NOTIFY_SOCKET", 120, "systemd")]
    [InlineData("PATH", 30, null)]
    public void A_platform_is_named_that_waits_no_longer_than_the_host(string variable, int hostSeconds, string? platform) =>
        Assert.Equal(
            platform, PlatformStopTimeout.FindShort(TimeSpan.FromSeconds(hostSeconds), name => name == variable ? "x" : null)?.Platform);

    [Fact]
    public void No_platform_waits_for_ever() =>
        Assert.NotNull(PlatformStopTimeout.FindShort(Timeout.InfiniteTimeSpan, name => name == "NOTIFY_SOCKET" ? "x" : null));
}
