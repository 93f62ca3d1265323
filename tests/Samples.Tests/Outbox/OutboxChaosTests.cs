namespace Samples.Tests.Outbox;

/// <summary>Every acknowledged order takes effect once, whatever fails. These tests tolerate needless failovers.</summary>
public sealed class OutboxChaosTests : IAsyncDisposable
{
    private readonly OutboxDeployment _shop = new();

    private OutboxFaults Faults => new(_shop);

    public ValueTask DisposeAsync() => _shop.DisposeAsync();

    [CiFact]
    public async Task Orders_survive_a_kill_a_freeze_in_the_fence_a_deployment_and_a_database_restart()
    {
        await _shop.StartAsync(OutboxDeployment.Automatic, voters: 1);

        await Faults.KillLeaderAsync();
        await Faults.FreezeLeaderInFenceAsync();
        await Faults.RedeployLeaderAsync();
        await Faults.RestartDatabaseAsync();

        await _shop.AssertEveryOrderTakesEffectOnceAsync();
    }

    [LongTheory]
    [InlineData(OutboxDeployment.Automatic, 1)]
    [InlineData(OutboxDeployment.OperatorApproved, 2)]
    public async Task Orders_survive_every_fault_twice_in_a_shuffled_order(string policy, int seed)
    {
        _shop.IsOperatorOnDuty = true;
        await _shop.StartAsync(policy, voters: 3);
        Func<Task>[] kinds =
        [
            Faults.KillLeaderAsync, Faults.FreezeLeaderAsync, Faults.FreezeLeaderInFenceAsync, Faults.RedeployLeaderAsync,
            Faults.RestartDatabaseAsync,
        ];
        Func<Task>[] faults = [.. kinds, .. kinds];
        new Random(seed).Shuffle(faults);

        foreach (var fault in faults)
        {
            TestContext.Current.TestOutputHelper!.WriteLine(fault.Method.Name);
            await fault();
        }

        await _shop.AssertEveryOrderTakesEffectOnceAsync();
        Assert.Equal(policy == OutboxDeployment.OperatorApproved, _shop.Approvals > 0);
    }

    [LongFact]
    public async Task A_changed_password_sends_service_failing_under_the_automatic_policy()
    {
        await _shop.StartAsync(OutboxDeployment.Automatic, voters: 1);

        await Faults.SetPasswordAsync("another-password");

        // Each leader retries for 30 s before it fails.
        var timeout = TimeSpan.FromMinutes(5);
        var alert = await _shop.Alerts.NextAsync(timeout);
        while (alert.Event != "service-failing")
        {
            alert = await _shop.Alerts.NextAsync(timeout);
        }

        TestContext.Current.TestOutputHelper!.WriteLine(alert.Text);
        Assert.Contains("28P01", alert.Text, StringComparison.Ordinal);
        await Faults.SetPasswordAsync(PostgresServer.Password);
        await _shop.ShipOneOrderAsync();
        await _shop.AssertEveryOrderTakesEffectOnceAsync();
    }
}
