namespace Failover.ReleaseTests.Compatibility;

/// <summary>The commits of the releases that the tests build.</summary>
internal static class Releases
{
    /// <summary>The last release that the handshake rejects.</summary>
    public const string V1_0 = "cd2497b4cd0fc20fae328bff43daa93fb879e416";

    /// <summary>The last release that the coordinator rejects.</summary>
    public const string V1_5 = "a21f9a1b29b5433b89099f3b83ebcb62aa1ab403";

    /// <summary>The first patch of the previous minor release.</summary>
    public const string V1_11_0 = "0e7d6a77a9de51e7d14cf206354e0c4cfd354840";

    /// <summary>The baseline of package validation. .ci/testbed/install.sh reads the commit from this declaration.</summary>
    public const string Latest = "62d0ecde4a1cca2b64c5ac5890b3160609fdcd38";
    public const string LatestVersion = "2.0.1";
}
