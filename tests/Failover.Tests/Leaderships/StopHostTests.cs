using Failover.Operations;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Failover.Tests.Leaderships;

/// <summary>What the cluster records when a failed service stops its host.</summary>
[Collection<RunsAlone>]
public sealed class StopHostTests : IDisposable
{
    private readonly int _exitCode = Environment.ExitCode;

    public void Dispose() => Environment.ExitCode = _exitCode;

    [Theory]
    [InlineData(PromotionPolicy.AutomaticName, VacancyCause.ServiceFailed, "leader service ScriptedService failed: IOException: denied")]
    [InlineData(PromotionPolicy.OperatorApprovedName, VacancyCause.HandedOver, "the member is stopping")]
    public async Task A_failure_ends_one_term_without_a_quarantine(string policy, VacancyCause cause, string reason)
    {
        var script = new ServiceScript { Body = (_, _) => throw new IOException("denied") };
        await using var cluster = CreateCluster(script, policy);
        await cluster.StartAsync();
        await cluster.JoinAsync("a");
        await cluster["a"].Host.Services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping.CancelledAsync();
        await cluster.WaitForLeaderAsync("billing");

        await cluster.StopAsync("a");

        var operations = cluster["n1"].Operations();
        await Eventually.TrueAsync(() => operations.Status.Elections.All(election => election is { Term: > 0, Leader: null }));
        var orders = operations.FindElection("orders")!;
        Assert.Equal((1L, cause), (orders.Term, orders.Cause));
        Assert.Empty(orders.Quarantined);
        Assert.Contains(operations.ReadAudit(0, 100), record => record is { Election: "orders", Term: 1 } && record.Reason == reason);
        Assert.Equal(VacancyCause.HandedOver, operations.FindElection("billing")!.Cause);
    }

    private static TestCluster CreateCluster(ServiceScript script, string policy) => new(
        1,
        failover =>
        {
            failover.Services.AddSingleton(script);
            failover.AddElection("billing").AddLeaderService<ScriptedService>("orders").AddElection("orders", election =>
            {
                election.ServiceFailureAction = ServiceFailureAction.StopHost;
                election.Promotion.Policy = policy;
            });
        },
        options =>
        {
            TolerantTimings.Apply(options);
            options.Candidate = options.Member != "n1";
        });
}
