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

    /// <summary>For the dashboard, that term distinguishes it from a drill that never began.</summary>
    [Fact]
    public async Task A_drill_whose_return_is_rejected_fails_with_the_new_term()
    {
        var leader = await _cluster.WaitForLeaderAsync(Election);
        var drill = new OperatorCommand.HandOverLeadership(Election, null, Note with { Key = "rejected" });

        var result = await leader.Operations().DrillAsync(drill, Token);

        Assert.Equal((OperatorOutcome.NotEligible, 2), (result.Outcome, result.Term));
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

    /// <summary>Fails the last step of a drill or a drain.</summary>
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
            return args switch
            {
                [OperatorCommand.RecordDrill or OperatorCommand.DrainMember { DryRun: false }, _] => FailAsync(OperatorOutcome.Unavailable),
                [OperatorCommand.HandOverLeadership { By.Key: "rejected.back" }, _] => FailAsync(OperatorOutcome.NotEligible),
                _ => targetMethod!.Invoke(_driver, BindingFlags.DoNotWrapExceptions, null, args, null),
            };

            static Task<CommandReply> FailAsync(OperatorOutcome outcome) =>
                Task.FromResult(new CommandReply(new OperatorResult(Note.Key, outcome, "nothing was done"), WasSent: false));
        }
    }
}
