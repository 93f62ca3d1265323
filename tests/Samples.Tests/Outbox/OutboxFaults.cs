using Failover.Testing;

namespace Samples.Tests.Outbox;

/// <summary>Faults of an <see cref="OutboxDeployment"/>. Each returns when two replicas run and the work has resumed.</summary>
internal sealed class OutboxFaults(OutboxDeployment shop)
{
    private const string InFence = "query LIKE 'UPDATE fence%'";

    private static readonly TimeProvider Clock = TimeProvider.System;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <summary>Returns the time from the kill until an order that was placed after it has been shipped.</summary>
    public async Task<TimeSpan> KillLeaderAsync()
    {
        var leader = await shop.WaitForLeaderAsync();
        var killed = Clock.GetTimestamp();
        leader.Process.Send(ProcessSignal.Kill);
        await shop.ShipOneOrderAsync(except: leader);
        var pause = Clock.GetElapsedTime(killed);
        await shop.AddReplicaAsync();
        return pause;
    }

    public async Task FreezeLeaderAsync()
    {
        var leader = await shop.WaitForLeaderAsync();
        leader.Process.Send(ProcessSignal.Stop);
        await shop.WaitForLeaderAsync(except: leader);
        await shop.ShipOneOrderAsync(except: leader);
        leader.Process.Send(ProcessSignal.Continue);
    }

    /// <summary>Freezes the leader while it holds the fence's lock, after it has sent messages that are still in the outbox.</summary>
    public async Task FreezeLeaderInFenceAsync()
    {
        await shop.WaitAsync("the fence has no row", async () => await shop.Database.ReadNumberAsync("SELECT count(*) FROM fence") > 0);
        OutboxReplica? frozen = null;
        await shop.WaitAsync("no leader was frozen in the fence", async () => (frozen = await TryFreezeInFenceAsync()) is not null);

        var term = await ReadFenceAsync();
        await shop.WaitAsync("no successor passes the fence", async () => await ReadFenceAsync() > term);
        await shop.ShipOneOrderAsync(except: frozen);
        Assert.Equal(0, await shop.Database.ReadNumberAsync(
            $"SELECT count(*) FROM pg_stat_activity WHERE application_name = '{frozen!.Name}' AND backend_xid IS NOT NULL AND {InFence}"));
        Assert.DoesNotContain("idle-in-transaction timeout", shop.Database.Output, StringComparison.Ordinal);
        await Eventually.TrueAsync(() => shop.Replicas.Any(replica => replica.HasLogged("Discarded a duplicate")));
        frozen.Process.Send(ProcessSignal.Continue);
    }

    /// <summary>Replaces the leader as a rolling deployment does: it starts the new replica, and then stops the old one.</summary>
    public async Task RedeployLeaderAsync()
    {
        await shop.AddReplicaAsync();
        var leader = await shop.WaitForLeaderAsync();
        leader.Process.Send(ProcessSignal.Terminate);
        await leader.Process.Exited.SoonAsync();
        Assert.Equal(0, leader.Process.ExitCode);
        await shop.ShipOneOrderAsync();
    }

    /// <summary>Stops the database for 4 s. Returns the time from its return until a new order has been shipped.</summary>
    public async Task<TimeSpan> RestartDatabaseAsync()
    {
        await shop.Database.StopAsync();
        await Task.Delay(TimeSpan.FromSeconds(4), Clock, Token);
        await shop.Database.StartAsync();
        var returned = Clock.GetTimestamp();
        await shop.ShipOneOrderAsync();
        return Clock.GetElapsedTime(returned);
    }

    /// <summary>Sets the password of the replicas' role, and ends their connections. Unlike the other faults, it returns at once.</summary>
    public async Task SetPasswordAsync(string password)
    {
        await shop.Database.QueryAsync($"ALTER ROLE shop PASSWORD '{password}'");
        await shop.Database.QueryAsync("SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity WHERE usename = 'shop'");
    }

    private Task<long> ReadFenceAsync() => shop.Database.ReadNumberAsync("SELECT term FROM fence");

    /// <summary>Returns null if the leader left the fence first, which happens if its lease expires on a busy machine.</summary>
    private async Task<OutboxReplica?> TryFreezeInFenceAsync()
    {
        const string Waiting = $"SELECT application_name FROM pg_stat_activity WHERE wait_event_type = 'Lock' AND {InFence}";

        // The test holds the row until the leader waits for it. The server then grants the lock to the frozen process.
        await using var connection = await shop.Database.Admin.OpenConnectionAsync(Token);
        await using var transaction = await connection.BeginTransactionAsync(Token);
        await using var command = connection.CreateCommand();
        command.CommandText = "SELECT term FROM fence FOR UPDATE";
        await command.ExecuteNonQueryAsync(Token);
        string? name = null;
        await shop.WaitAsync("no leader enters the fence", async () =>
            (name = (string?)await shop.Database.QueryAsync(Waiting)) is not null);
        var leader = shop.Replicas.Single(replica => replica.Name == name);
        leader.Process.Send(ProcessSignal.Stop);
        await transaction.CommitAsync(Token);

        var entering = $"SELECT count(*) FROM pg_stat_activity WHERE application_name = '{name}' AND {InFence}";
        await Eventually.TrueAsync("the lock is not granted", async () =>
            await shop.Database.ReadNumberAsync($"{entering} AND state = 'active'") == 0);
        if (await shop.Database.ReadNumberAsync($"{entering} AND state = 'idle in transaction' AND backend_xid IS NOT NULL") > 0)
        {
            return leader;
        }

        leader.Process.Send(ProcessSignal.Continue);
        return null;
    }
}
