using Failover.Driver;
using Failover.Leases;
using Failover.Operations;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Failover.Tests.Driver;

/// <summary>An exception in the driver or the lease watchdog is not retried. It is logged, and the member fails.</summary>
[Collection<RunsAlone>]
public sealed class MemberFailureTests : IDisposable
{
    private readonly int _exitCode = Environment.ExitCode;
    private readonly LogRecorder _logs = new();

    public void Dispose()
    {
        Environment.ExitCode = _exitCode;
        _logs.Dispose();
    }

    [Theory]
    [InlineData("driver")]
    [InlineData("watchdog")]
    public async Task An_exception_ends_the_leadership_and_stops_the_host(string part)
    {
        await using var cluster = new TestCluster(
            1, failover => failover.AddElection("orders").Services.AddSingleton<ILoggerProvider>(_logs), TolerantTimings.Apply);
        await cluster.StartAsync();
        var leader = await cluster.WaitForLeaderAsync("orders");
        var (services, leadership) = (leader.Host.Services, leader.Election("orders").Leadership!);
        var (context, operations) = (services.GetRequiredService<DriverContext>(), services.GetRequiredService<IFailoverOperations>());
        var stopping = services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping.CancelledAsync();
        var queued = new TaskCompletionSource<Task>();
        Assert.Null(operations.Failure);

        if (part == "driver")
        {
            context.Inbox.Post(_ =>
            {
                queued.SetResult(context.Calls.ExplainAsync("orders", CancellationToken.None));
                throw new FormatException("broken");
            });
            await Assert.ThrowsAsync<FailoverException>(async () => await (await queued.Task).SoonAsync());
        }
        else
        {
            services.GetRequiredService<LeaseWatchdog>().Watch(() => long.MinValue, () => throw new FormatException("broken"));
        }

        await stopping;
        await leadership.Token.CancelledAsync();
        await _logs.WaitForAsync(2405, "broken");
        Assert.Equal(("broken", 1), (operations.Failure, Environment.ExitCode));
        await cluster.StopAsync(leader.Name).SoonAsync();
    }

    [Fact]
    public async Task A_stop_callback_can_wait_for_a_failed_member_which_opens_no_new_session()
    {
        await using var cluster = new TestCluster(1, failover => failover.AddElection("orders"), TolerantTimings.Apply);
        await cluster.StartAsync();
        var leader = await cluster.WaitForLeaderAsync("orders");
        var election = leader.Election("orders");
        var seen = new TaskCompletionSource<(int ExitCode, bool IsLeader, Type? Error)>(TaskCreationOptions.RunContinuationsAsynchronously);
        leader.Host.Services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping.Register(() =>
            seen.SetResult((Environment.ExitCode, election.IsLeader, Record.Exception(HandOver)?.GetType())));

        cluster.Network.FailListener(leader.Name);

        Assert.Equal((1, false, typeof(FailoverException)), await seen.Task.SoonAsync());
        Assert.True(leader.Host.Services.GetRequiredService<DriverContext>().Session.HasStopped);

        void HandOver() => election.HandOverAsync(null, CancellationToken.None).GetAwaiter().GetResult();
    }
}
