namespace Failover.TestSupport;

/// <summary>How many tests a run selects. Each level includes the lower ones.</summary>
internal enum TestLevel
{
    Default,

    /// <summary>Adds the release tests, the mutants, and the slowest tests that every change must pass. Set by <c>.ci/run</c>.</summary>
    Ci,

    /// <summary>Adds slow variations of scenarios that the lower levels already cover. Set by <c>.ci/long</c>.</summary>
    Long,
}
