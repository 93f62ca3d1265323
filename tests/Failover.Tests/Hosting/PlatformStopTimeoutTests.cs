using Failover.Hosting;

namespace Failover.Tests.Hosting;

/// <summary>Platforms that may kill a host while it is still handing over.</summary>
public sealed class PlatformStopTimeoutTests
{
    [Theory]
    [InlineData("KUBERNETES_SERVICE_HOST", 30, "Kubernetes")]
    [InlineData("KUBERNETES_SERVICE_HOST", 25, null)]
    [InlineData("DOTNET_RUNNING_IN_CONTAINER", 30, "Docker")]
    [InlineData("DOTNET_RUNNING_IN_CONTAINER", 5, null)]
    [InlineData("SYSTEMD_EXEC_PID", 30, null)]
    [InlineData("SYSTEMD_EXEC_PID", 120, "systemd")]
    [InlineData("PATH", 30, null)]
    public void A_platform_whose_stop_timeout_does_not_exceed_that_of_the_host_is_named(
        string variable, int hostSeconds, string? platform) =>
        Assert.Equal(
            platform, PlatformStopTimeout.FindShort(TimeSpan.FromSeconds(hostSeconds), Only(variable, Environment.ProcessId))?.Platform);

    [Fact]
    public void No_platform_has_an_infinite_stop_timeout() =>
        Assert.NotNull(PlatformStopTimeout.FindShort(Timeout.InfiniteTimeSpan, Only("SYSTEMD_EXEC_PID", Environment.ProcessId)));

    [Fact]
    public void A_process_that_inherits_the_variables_of_a_systemd_service_is_not_that_service() =>
        Assert.Null(PlatformStopTimeout.FindShort(Timeout.InfiniteTimeSpan, Only("SYSTEMD_EXEC_PID", Environment.ProcessId + 1)));

    private static Func<string, string?> Only(string variable, int value) => name => name == variable ? $"{value}" : null;
}
