using System.Net;

namespace Samples.Tests.Outbox;

/// <summary>What a fault costs with the default timings. These tests expect that no lease expires by accident.</summary>
[Collection<RunsAlone>]
public sealed class OutboxIdleTests : IAsyncDisposable
{
    private readonly OutboxDeployment _shop = new();

    private OutboxFaults Faults => new(_shop);

    private static ITestOutputHelper Output => TestContext.Current.TestOutputHelper!;

    public ValueTask DisposeAsync() => _shop.DisposeAsync();

    [IdleFact]
    public Task A_database_restart_costs_no_leadership_or_notification_under_the_automatic_policy() =>
        AssertRestartCostsNothingAsync(OutboxDeployment.Automatic);

    [IdleFact]
    public Task A_database_restart_costs_no_leadership_approval_or_notification_under_operator_approval() =>
        AssertRestartCostsNothingAsync(OutboxDeployment.OperatorApproved);

    [IdleFact]
    public async Task A_changed_password_opens_a_request_under_operator_approval()
    {
        await _shop.StartAsync(OutboxDeployment.OperatorApproved, voters: 1);

        await Faults.SetPasswordAsync("another-password");

        var alert = await _shop.Alerts.NextAsync();
        Output.WriteLine(alert.Text);
        Assert.Equal("request-opened", alert.Event);
        var request = (await _shop.Voters.ReadElectionAsync())!["request"]!;
        Assert.Equal("ServiceFailed", (string?)request["evidence"]!["cause"], ignoreCase: true);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, await _shop.Replicas[0].GetStatusAsync("/health/ready"));
        Assert.Equal(HttpStatusCode.OK, await _shop.Replicas[0].GetStatusAsync("/health/live"));

        await Faults.SetPasswordAsync(PostgresServer.Password);
        _shop.IsOperatorOnDuty = true;
        await _shop.ShipOneOrderAsync();
        await _shop.AssertEveryOrderTakesEffectOnceAsync();
        Assert.Equal(1, _shop.Approvals);
    }

    /// <summary>Prints the pauses that the sample's README quotes.</summary>
    [IdleFact]
    public async Task Each_kill_costs_one_term()
    {
        const int Kills = 5;
        _shop.UseProductionRuntime();
        await _shop.StartAsync(OutboxDeployment.Automatic, voters: 3);
        await LetWarmUpFinishAsync();
        var term = await ReadTermAsync();

        for (var kill = 0; kill < Kills; kill++)
        {
            var pause = await Faults.KillLeaderAsync();
            Output.WriteLine($"The work paused for {pause.TotalMilliseconds:F0} ms after a kill.");
            await LetWarmUpFinishAsync();
        }

        Assert.Equal(term + Kills, await ReadTermAsync());
        await _shop.AssertEveryOrderTakesEffectOnceAsync();
    }

    private static Task LetWarmUpFinishAsync() =>
        Task.Delay(TimeSpan.FromSeconds(10), TimeProvider.System, TestContext.Current.CancellationToken);

    private async Task<long> ReadTermAsync() => (long)(await _shop.Voters.ReadElectionAsync())!["term"]!;

    private async Task AssertRestartCostsNothingAsync(string policy)
    {
        await _shop.StartAsync(policy, voters: 1);
        var leader = await _shop.WaitForLeaderAsync();
        var term = await ReadTermAsync();

        for (var restart = 0; restart < 3; restart++)
        {
            var pause = await Faults.RestartDatabaseAsync();
            Output.WriteLine($"The work resumed {pause.TotalMilliseconds:F0} ms after the database's return.");
        }

        await _shop.AssertEveryOrderTakesEffectOnceAsync();
        Assert.True(leader.HasLogged("round of OutboxRelay failed"), "The leader never noticed the restart.");
        Assert.Same(leader, await _shop.WaitForLeaderAsync());
        Assert.Equal(term, await ReadTermAsync());

        // Any other notification would have arrived before this one.
        await _shop.Voters.SendTestAlertAsync();
        Assert.Equal("test", (await _shop.Alerts.NextAsync()).Event);
    }
}
