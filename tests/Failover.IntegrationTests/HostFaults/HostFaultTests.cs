namespace Failover.IntegrationTests.HostFaults;

/// <summary>The application's code throws and blocks wherever Failover calls it (docs/design/verification.md).</summary>
/// <remarks>
/// All members have the fault at once, unless it stalls them. No service may start before the previous term's token is cancelled, and every
/// member must be a candidate again after the fault.
/// </remarks>
[Collection<RunsAlone>]
public sealed class HostFaultTests
{
    private static readonly CallSite[] Representative = [CallSite.Logger, CallSite.TimeoutCallback, CallSite.RoundDispose];

    public static TheoryData<CallSite> RepresentativeSites => [.. Representative];

    public static TheoryData<CallSite> OtherSites => [.. HostFault.Documented.Select(fault => fault.Site).Except(Representative)];

    [Fact]
    public void The_documentation_lists_every_call_site() =>
        Assert.Equal(Enum.GetValues<CallSite>(), HostFault.Documented.Where(fault => fault.Blocks).Select(fault => fault.Site));

    [Theory]
    [MemberData(nameof(RepresentativeSites))]
    public Task A_fault_has_its_documented_outcome(CallSite site) => RunAllAsync(site);

    [LongTheory]
    [MemberData(nameof(OtherSites))]
    public Task Every_other_fault_has_its_documented_outcome(CallSite site) => RunAllAsync(site);

    /// <summary>Runs the six scenarios of a site concurrently, because they mostly wait.</summary>
    private static async Task RunAllAsync(CallSite site)
    {
        var failures = await Task.WhenAll(
            from fault in HostFault.Documented
            where fault.Site == site
            from disruption in Enum.GetValues<Disruption>()
            select FindFailureAsync(fault, disruption));

        Assert.True(failures.All(failure => failure is null), string.Join("\n\n", failures.OfType<string>()));
    }

    private static async Task<string?> FindFailureAsync(HostFault fault, Disruption disruption)
    {
        await using var scenario = new HostFaultScenario(fault, disruption);
        return await Record.ExceptionAsync(scenario.RunAsync) is { } error ? $"{scenario.Describe()}\n{error}" : null;
    }
}
