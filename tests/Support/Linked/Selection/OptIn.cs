namespace Failover.TestSupport;

/// <summary>The environment variables that add tests to the default run.</summary>
internal static class OptIn
{
    /// <summary>Adds the release tests, the mutants, and the slowest tests that every change must pass. Set by <c>.ci/run</c>.</summary>
    public const string Ci = "FAILOVER_TEST_CI";

    /// <summary>Adds slow variations of scenarios that the default run already covers. Set by <c>.ci/long</c>.</summary>
    public const string MoreCases = "FAILOVER_TEST_CASES";

    /// <summary>Adds the tests that need an otherwise idle machine. Set by <c>.ci/long</c> for a separate step.</summary>
    public const string IdleMachine = "FAILOVER_TEST_IDLE";

    /// <summary>Adds the tests that publish applications or build older releases. Set by <c>.ci/run</c>.</summary>
    public const string Packages = "FAILOVER_TEST_PACKAGES";

    /// <summary>Whether the variable has a value other than 0.</summary>
    public static bool IsSet(string variable) => Environment.GetEnvironmentVariable(variable) is not (null or "" or "0");
}
