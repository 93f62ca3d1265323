using Failover.Driver;
using Failover.Operations;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Failover.Tests.Driver;

/// <summary>Calls that the application makes before this member has started.</summary>
public sealed class EarlyCallTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_last_position_and_health_reach_the_coordinator()
    {
        await using var cluster = new TestCluster(
            1, failover => failover.AddElection("orders").Services.AddHostedService<EarlyReporter>(), TolerantTimings.Apply);
        await cluster.StartAsync();
        var operations = cluster["n1"].Host.Services.GetRequiredService<IFailoverOperations>();

        await cluster.WaitUntilAsync(() => operations.Status.Members is [{ Unfit: "no disk" }], () => "the member is not unhealthy");
        await WaitForPositionAsync().SoonAsync();

        async Task WaitForPositionAsync()
        {
            while (await operations.ExplainAsync("orders", Cancellation) is not { Candidates: [{ Position: 1_001 }] })
            {
                await Task.Delay(TimeSpan.FromMilliseconds(10), TimeProvider.System, Cancellation);
            }
        }
    }

    [Fact]
    public async Task Other_calls_are_rejected()
    {
        var services = new ServiceCollection();
        services.AddFailover().AddElection("orders");
        await using var provider = services.BuildServiceProvider();
        var (election, operations) = (provider.GetRequiredService<ILeaderElection>(), provider.GetRequiredService<IFailoverOperations>());

        var error = await Assert.ThrowsAsync<FailoverException>(() => election.HandOverAsync(null, Cancellation).SoonAsync());
        var command = new OperatorCommand.ResumeElection("orders", new OperatorNote("ann", null, "key"));

        Assert.StartsWith("Failover has not started yet.", error.Message, StringComparison.Ordinal);
        Assert.Equal(OperatorOutcome.Unavailable, (await operations.ExecuteAsync(command, Cancellation).SoonAsync()).Outcome);
        await Assert.ThrowsAsync<FailoverException>(() => operations.ExplainAsync("orders", Cancellation).SoonAsync());
    }

    [Fact]
    public async Task A_command_is_unavailable_if_the_start_is_cancelled_while_it_is_submitted()
    {
        await using var harness = Harness.Create(_ => { });
        harness.Driver.OnExecute = () =>
        {
            harness.Driver.HasStarted = false;
            throw new FailoverException("Failover has not started yet.");
        };
        var command = new OperatorCommand.ResumeElection("orders", new OperatorNote("ann", null, "key"));

        var result = await harness.Services.GetRequiredService<IFailoverOperations>().ExecuteAsync(command, Cancellation).SoonAsync();

        Assert.Equal(OperatorOutcome.Unavailable, result.Outcome);
        Assert.False(harness.Driver.HasStarted);
    }

    [Fact]
    public async Task A_second_start_of_the_host_is_rejected_and_leaves_the_member_running()
    {
        await using var cluster = new TestCluster(1, failover => failover.AddElection("orders"));
        await cluster.StartAsync();

        var error = await Assert.ThrowsAsync<FailoverException>(() => cluster["n1"].Host.StartAsync(Cancellation).SoonAsync());

        Assert.StartsWith("This host has already been started.", error.Message, StringComparison.Ordinal);
        await cluster.WaitForLeaderAsync("orders");
    }

    private sealed class EarlyReporter(ILeaderElection election, IMemberDriver driver) : IHostedService
    {
        public Task StartAsync(CancellationToken cancellationToken)
        {
            Assert.False(driver.HasStarted);
            election.ReportPosition(1_000);
            election.ReportPosition(1_001);
            driver.ReportHealth(isHealthy: false, "no disk");
            return Task.CompletedTask;
        }

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
