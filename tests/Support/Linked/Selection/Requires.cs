using System.Runtime.InteropServices;

namespace Failover.TestSupport;

/// <summary>Skips the current test on a platform that lacks something. <c>feature</c> names it, such as "a POSIX shell".</summary>
internal static class Requires
{
    public static void Linux(string feature) => Assert.SkipUnless(OperatingSystem.IsLinux(), $"Requires Linux, for {feature}.");

    public static void Unix(string feature) => Assert.SkipWhen(OperatingSystem.IsWindows(), $"Requires Linux or macOS, for {feature}.");

    public static void Windows(string feature) => Assert.SkipUnless(OperatingSystem.IsWindows(), $"Requires Windows, for {feature}.");

    public static void SymbolicLinks() => Unix("symbolic links, which need a privilege on Windows");

    /// <summary>The installation that runs this process has no SDK under Wine.</summary>
    public static void Sdk(string feature) => Assert.SkipUnless(
        Directory.Exists(Path.Combine(RuntimeEnvironment.GetRuntimeDirectory(), "../../../sdk")), $"Requires the .NET SDK, for {feature}.");

    /// <summary>For addresses such as 127.0.0.2.</summary>
    public static void SeveralLoopbackAddresses() =>
        Assert.SkipWhen(OperatingSystem.IsMacOS(), "Requires Linux or Windows, for IPv4 loopback addresses other than 127.0.0.1.");
}
