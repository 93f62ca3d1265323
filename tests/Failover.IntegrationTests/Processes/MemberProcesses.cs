namespace Failover.IntegrationTests.Processes;

/// <summary>
/// The collection of tests that start real processes, which would disturb other tests on a small machine. The processes live for seconds, so
/// they inherit settings that skip tiered optimization and the warm-up. Members in this process must not see those settings.
/// </summary>
[CollectionDefinition(DisableParallelization = true)]
public sealed class MemberProcesses : ICollectionFixture<MemberProcesses>, IDisposable
{
    public MemberProcesses() => SetVariables(callCountThreshold: "10000", warmUp: "false");

    public void Dispose() => SetVariables(callCountThreshold: null, warmUp: null);

    private static void SetVariables(string? callCountThreshold, string? warmUp)
    {
        Environment.SetEnvironmentVariable("DOTNET_TC_CallCountThreshold", callCountThreshold);
        Environment.SetEnvironmentVariable("Failover__WarmUp", warmUp);
    }
}
