using System.Reflection;
using Failover.Driver;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.IntegrationTests.Clusters;

/// <summary>A command whose last step reaches no coordinator has already moved leaderships, so it must not end as unavailable.</summary>
public sealed class LastStepTests : IAsyncLifetime
{
    private const string Election = "ledger";

    private static readonly OperatorNote Note = new("ann", "maintenance", "key");

    private readonly TestCluster _cluster = new(
        3,
        failover => failover.AddElection(Election, election => election.Promotion.Policy = PromotionPolicy.OperatorApprovedName)
            .Services.AddSingleton(services => FailingDriver.Wrap(services.GetRequiredService<DriverContext>().Calls)),
        TolerantTimings.Apply);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        await _cluster.StartAsync();
        await _cluster.WaitForCandidatesAsync(Election);
    }

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    [Fact]
    public async Task A_drill_that_is_not_recorded_reports_its_handovers()
    {
        var leader = await _cluster.WaitForLeaderAsync(Election);

        var result = await leader.Operations().DrillAsync(new OperatorCommand.HandOverLeadership(Election, null, Note), Token);

        Assert.NotEqual(OperatorOutcome.Unavailable, result.Outcome);
        Assert.StartsWith($"{Election} was handed over from {leader.Name} to ", result.Message, StringComparison.Ordinal);
        Assert.Equal(3, leader.Operations().FindElection(Election)!.Term);
    }

    [Fact]
    public async Task An_approved_drain_that_fails_after_its_handovers_has_an_unknown_outcome()
    {
        var leader = await _cluster.WaitForLeaderAsync(Election);

        var result = await leader.Operations().DrainAsync(new OperatorCommand.DrainMember(leader.Name, Note), approve: true, Token);

        Assert.Equal(OperatorOutcome.Unknown, result.Outcome);
        Assert.StartsWith("1 handover completed", result.Message, StringComparison.Ordinal);
        Assert.NotEqual(leader.Name, (await _cluster.WaitForLeaderAsync(Election, afterTerm: 1)).Name);
    }

    /// <summary>Responds to the last step of both commands as a member without a coordinator does.</summary>
#pragma warning disable CA1852 // DispatchProxy derives from it.
    private class FailingDriver : DispatchProxy
#pragma warning restore CA1852
    {
        private IMemberDriver? _driver;

        public static IMemberDriver Wrap(IMemberDriver driver)
        {
            var proxy = Create<IMemberDriver, FailingDriver>();
            ((FailingDriver)proxy)._driver = driver;
            return proxy;
        }

        protected override object? Invoke(MethodInfo? targetMethod, object?[]? args)
        {
            if (args is [OperatorCommand.RecordDrill or OperatorCommand.DrainMember { DryRun: false }, _])
            {
                var result = new OperatorResult(Note.Key, OperatorOutcome.Unavailable, "nothing was done");
                return Task.FromResult(new CommandReply(result, WasSent: false));
            }

            return targetMethod!.Invoke(_driver, BindingFlags.DoNotWrapExceptions, null, args, null);
        }
    }
}
