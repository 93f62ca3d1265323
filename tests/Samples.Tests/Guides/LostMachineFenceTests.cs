using System.Net;
using System.Net.Sockets;
using Failover.Fencing;
using Npgsql;
using Samples.Tests.Outbox;

namespace Samples.Tests.Guides;

/// <summary>The fence on a PostgreSQL server with default settings, whose client stops acknowledging packets.</summary>
public sealed class LostMachineFenceTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [CiFact]
    public async Task The_successor_of_a_lost_machine_enters_without_TCP_settings_and_spares_an_idle_leader()
    {
        await using var server = new PostgresServer();
        await server.CreateAsync();
        await using var database = NpgsqlDataSource.Create($"{server.ConnectionString};Pooling=false;Command Timeout=60");
        await using var setup = database.CreateCommand(PostgresDatabase.CreateFence);
        await setup.ExecuteNonQueryAsync(Token);
        await using var healthy = await database.OpenConnectionAsync(Token);
        await using var idle = await EnterFenceAsync(healthy, "healthy", term: 1);

        await Task.WhenAll(
            ReplaceLostLeaderAsync(server, database, "idle", awaitsResponse: false),
            ReplaceLostLeaderAsync(server, database, "busy", awaitsResponse: true));

        await idle.CommitAsync(Token);
        var terms = await server.QueryAsync("SELECT string_agg(election || '=' || term, ' ' ORDER BY election) FROM fence");
        Assert.Equal("busy=2 healthy=1 idle=2", terms);
    }

    private static async Task ReplaceLostLeaderAsync(PostgresServer server, NpgsqlDataSource database, string election, bool awaitsResponse)
    {
        // The leader connects through a relay, because Npgsql does not expose its socket.
        var settings = new NpgsqlConnectionStringBuilder(server.ConnectionString) { Pooling = false, CommandTimeout = 0 };
        using var machine = new TcpClient(AddressFamily.InterNetwork);
        await machine.ConnectAsync(IPAddress.Loopback, settings.Port, Token);
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        settings.Port = ((IPEndPoint)listener.LocalEndpoint).Port;
        await using var leader = new NpgsqlConnection(settings.ConnectionString);
        var opening = leader.OpenAsync(Token);
        using var driver = await listener.AcceptTcpClientAsync(Token);
        var (toServer, toDriver) = (machine.GetStream(), driver.GetStream());
        List<Task> pending = [toDriver.CopyToAsync(toServer, Token), toServer.CopyToAsync(toDriver, Token)];
        await opening;
        await EnterFenceAsync(leader, election, term: 1);

        DropIncomingPackets(machine.Client);
        await using var query = new NpgsqlCommand("SELECT 1", leader);
        if (awaitsResponse)
        {
            pending.Add(query.ExecuteScalarAsync(Token));
        }

        await using var successor = await database.OpenConnectionAsync(Token);
        await using var transaction = await EnterFenceAsync(successor, election, term: 2);
        await transaction.CommitAsync(Token);

        driver.Close();
        machine.Close();
        await Record.ExceptionAsync(() => Task.WhenAll(pending));
    }

    private static async Task<NpgsqlTransaction> EnterFenceAsync(NpgsqlConnection connection, string election, long term)
    {
        var transaction = await connection.BeginTransactionAsync(Token);
        await SqlFence.EnterAsync(transaction, election, term, Token);
        return transaction;
    }

    /// <summary>Makes Linux discard the packets for this socket, because their TTL is too low. This needs no privileges.</summary>
    private static void DropIncomingPackets(Socket socket)
    {
        const int IpLevel = 0;
        const int IpMinTtl = 21;
        socket.SetRawSocketOption(IpLevel, IpMinTtl, BitConverter.GetBytes(255));
    }
}
