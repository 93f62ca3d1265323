namespace Failover.TestSupport;

/// <summary>The collection of tests that use process-wide state, such as failpoints, meters, the exit code or the thread pool.</summary>
[CollectionDefinition(DisableParallelization = true)]
public sealed class RunsAlone;
