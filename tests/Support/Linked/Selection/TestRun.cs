namespace Failover.TestSupport;

/// <summary>Reads the level of this test run from the environment.</summary>
internal static class TestRun
{
    private const string LevelVariable = "FAILOVER_TEST_LEVEL";

    public static bool Includes(TestLevel level) => ParseLevel(Environment.GetEnvironmentVariable(LevelVariable)) >= level;

    /// <summary>Rejects an unknown value, because a misspelled level would otherwise pass with fewer tests.</summary>
    public static TestLevel ParseLevel(string? value) => value?.ToUpperInvariant() switch
    {
        null or "" => TestLevel.Default,
        "CI" => TestLevel.Ci,
        "LONG" => TestLevel.Long,
        _ => throw new InvalidOperationException($"{LevelVariable} is '{value}'. Set it to 'ci' or 'long', or leave it unset."),
    };
}
