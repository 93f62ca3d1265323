using Failover.Driver;
using Failover.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.Tests.Driver;

public sealed class PromotionPolicyInvokerTests
{
    private const int PolicyFailed = 1512;

    private static readonly Evidence FirstElection = new()
    {
        Cause = VacancyCause.FirstElection,
        LeaseHasRunOut = true,
        Candidates = [],
        Connected = 1,
        Quorum = 1,
        Members = 1,
    };

    [Fact]
    public async Task The_failures_of_each_policy_are_logged_once_a_minute_but_every_verdict_has_the_cause()
    {
        using var log = new LogRecorder();
        var time = new ManualTime();
        await using var services = new ServiceCollection()
            .AddKeyedSingleton<IPromotionPolicy, FailingPolicy>("lag")
            .AddKeyedSingleton<IPromotionPolicy, FailingPolicy>("zone")
            .BuildServiceProvider();
        var invoker = new PromotionPolicyInvoker(services, TimeSpan.FromSeconds(5), time, log);

        await FailAsync("lag", "orders");
        Assert.Equal([PolicyFailed], log.TakeIds());

        time.Advance(TimeSpan.FromSeconds(59));
        await FailAsync("lag", "orders");
        await FailAsync("lag", "billing");
        Assert.Empty(log.TakeIds());

        await FailAsync("zone", "reports");
        Assert.Equal([PolicyFailed], log.TakeIds());

        await FailAsync("lag", "another-exception");
        Assert.Equal([PolicyFailed], log.TakeIds());

        time.Advance(TimeSpan.FromSeconds(1));
        await FailAsync("lag", "orders");
        Assert.Equal([PolicyFailed], log.TakeIds());

        async Task FailAsync(string policy, string election) => Assert.Equal(
            PromotionVerdict.RequireApproval($"the policy '{policy}' failed: no connection"),
            await invoker.DecideAsync(policy, new PromotionContext(election, 0, FirstElection, [])));
    }

    private sealed class FailingPolicy : IPromotionPolicy
    {
        public ValueTask<PromotionVerdict> DecideAsync(PromotionContext context, CancellationToken cancellationToken) =>
            throw (context.Election == "another-exception" ? new EndOfStreamException("no connection") : new IOException("no connection"));
    }
}
