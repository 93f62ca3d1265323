namespace Failover.ReleaseTests.Compatibility;

/// <summary>The commits of the releases in docs/operations/upgrading.md.</summary>
/// <remarks>
/// So that its duration does not grow, CI builds only the libraries of <see cref="Latest"/>, <see cref="V1_0"/> and
/// <see cref="V0_1_f416d8c"/>. A test that needs another release's library belongs to the long run.
/// </remarks>
internal static class Releases
{
    public const string V0_1_8f1816d = "8f1816d7789b2b43ecd286801f0bebc4df6acedb";
    public const string V0_1_79e273c = "79e273c3ef8732ebad6fbdd8bbd91c65d1a57d20";

    /// <summary>The first release that can form a cluster with later ones.</summary>
    public const string V0_1_f416d8c = "f416d8cf269f6973a771e8e2e3b73786d537a563";

    /// <summary>The first release with data format 3.</summary>
    public const string V1_0 = "cd2497b4cd0fc20fae328bff43daa93fb879e416";

    /// <summary>The first build with data format 4.</summary>
    public const string V1_1_Preview = "b26b3ee5d5ca1364e4dda1049b990d7a5df2f1b3";

    /// <summary>The first release with data format 4.</summary>
    public const string V1_1 = "bb6132b259270dec8bf2c1ca9b3e1cc1a1e704bb";

    public const string V1_2 = "cbd596e6fb1414010895eaebe60cd3e243d5baae";
    public const string V1_3 = "ce03710471ce02357a2dfa25e05ff24f69b7760e";
    public const string V1_4 = "b1e364c41288971c44fa30db275e8b340f04f45f";
    public const string V1_5 = "a21f9a1b29b5433b89099f3b83ebcb62aa1ab403";
    public const string V1_6 = "f673af52d752e3fca0606638d8dc799591e3049d";
    public const string V1_7 = "f6bd6701178ca4d8f2fe8ddb65e2250c07dd7781";
    public const string V1_8 = "da3a4b6b393a7ffd4ee0b077412253c3adf5f5ba";
    public const string V1_9 = "3a987f5c2d9b7906c9c4cb8928962c124213d03f";
    public const string V1_10 = "3a1932f2c3455c3a85917d20a0bd8d8a822cf581";
    public const string V1_11_0 = "0e7d6a77a9de51e7d14cf206354e0c4cfd354840";

    /// <summary>The baseline of package validation. .ci/testbed/install.sh reads the commit from this declaration.</summary>
    public const string Latest = "a803751dbe105d6070ed9b4a3807d5844ee100d9";
    public const string LatestVersion = "1.11.1";
}
