using System.Net;

namespace Samples.Tests.Outbox;

/// <summary>
/// Deadlocks the leader's relay with the default timings, and does not restart its process. These tests need an idle machine, because an
/// expired lease would replace the leader without the progress timeout.
/// </summary>
[Collection<RunsAlone>]
public sealed class OutboxDeadlockTests : IAsyncDisposable
{
    private const int HostStopped = 1;
    private const int Terminated = 134;

    private static readonly TimeSpan HangTimeout = TimeSpan.FromMinutes(4);
    private static readonly TimeProvider Clock = TimeProvider.System;

    private readonly OutboxDeployment _shop = new() { StartupHook = RunningSample.PathOf("Outbox.Hook") };

    private static ITestOutputHelper Output => TestContext.Current.TestOutputHelper!;

    public ValueTask DisposeAsync() => _shop.DisposeAsync();

    [IdleFact]
    public Task The_standby_takes_over() => AssertStandbyTakesOverAsync(["Relay"], HostStopped);

    [IdleFact]
    public Task The_standby_takes_over_if_ApplicationStopping_blocks() =>
        AssertStandbyTakesOverAsync(["Relay", "ApplicationStopping"], Terminated);

    [IdleFact]
    public Task The_standby_takes_over_if_Dispose_blocks() => AssertStandbyTakesOverAsync(["Relay", "Dispose"], Terminated);

    [IdleFact]
    public Task A_request_opens() => AssertRequestOpensAsync(["Relay"], HostStopped);

    [IdleFact]
    public Task A_request_opens_if_ApplicationStopping_blocks() => AssertRequestOpensAsync(["Relay", "ApplicationStopping"], Terminated);

    [IdleFact]
    public Task A_request_opens_if_Dispose_blocks() => AssertRequestOpensAsync(["Relay", "Dispose"], Terminated);

    private async Task AssertStandbyTakesOverAsync(string[] places, int exitCode)
    {
        var leader = await DeadlockLeaderAsync(OutboxDeployment.Automatic, places);
        var deadlocked = Clock.GetTimestamp();
        var standby = _shop.Replicas.Single(replica => replica != leader);

        await Eventually.TrueAsync("the standby ships nothing", () => Task.FromResult(standby.HasLogged("Shipped order")), HangTimeout);

        Output.WriteLine($"The next order was shipped {Clock.GetElapsedTime(deadlocked).TotalSeconds:F1} s after the deadlock.");
        Assert.True(leader.Process.HasExited, "The successor works alongside the deadlocked relay.");
        await AssertRelayWasReportedAsync();
        await AssertReplacedAsync(leader, places, exitCode);
    }

    private async Task AssertRequestOpensAsync(string[] places, int exitCode)
    {
        var leader = await DeadlockLeaderAsync(OutboxDeployment.OperatorApproved, places);
        var deadlocked = Clock.GetTimestamp();

        await leader.Process.Exited.WaitAsync(HangTimeout, TestContext.Current.CancellationToken);
        await AssertRelayWasReportedAsync();

        // The exit causes both notifications, so their order is undefined.
        var alert = await _shop.Alerts.NextAsync();
        if (alert.Event == "service-stuck-resolved")
        {
            alert = await _shop.Alerts.NextAsync();
        }

        Output.WriteLine($"{Clock.GetElapsedTime(deadlocked).TotalSeconds:F1} s after the deadlock: {alert.Text}");
        Assert.Equal("request-opened", alert.Event);
        Assert.Single(_shop.Replicas, replica => replica.HasLogged("this member leads"));
        _shop.IsOperatorOnDuty = true;
        await AssertReplacedAsync(leader, places, exitCode);
        Assert.Equal(1, _shop.Approvals);
    }

    private async Task<OutboxReplica> DeadlockLeaderAsync(string policy, string[] places)
    {
        await _shop.StartAsync(policy, voters: 1);
        var leader = await _shop.WaitForLeaderAsync();
        Assert.Equal(HttpStatusCode.OK, await leader.GetStatusAsync($"/deadlock?at={string.Join("&at=", places)}"));
        await leader.WaitForLogAsync("Deadlocked in Relay");
        return leader;
    }

    private async Task AssertRelayWasReportedAsync()
    {
        var alert = await _shop.Alerts.NextAsync();
        Assert.Equal("service-stuck", alert.Event);
        Assert.Contains("OutboxRelay", alert.Text, StringComparison.Ordinal);
    }

    private async Task AssertReplacedAsync(OutboxReplica leader, string[] places, int exitCode)
    {
        await _shop.AssertEveryOrderTakesEffectOnceAsync();
        Assert.Contains(_shop.Replicas, replica => replica.HasLogged("Discarded a duplicate"));
        Assert.All(places, place => Assert.True(leader.HasLogged($"Deadlocked in {place}")));
        Assert.Equal(exitCode, leader.Process.ExitCode);
    }
}
