using System.Buffers;
using System.Net;
using Failover.Transport;
using Microsoft.Extensions.Logging.Abstractions;

namespace Failover.Tests.Transport;

/// <summary>Connections that leases depend on are read on a bounded number of dedicated threads.</summary>
public sealed class ReaderThreadTests : IAsyncLifetime
{
    private readonly TcpClusterNetwork _server = new(TimeProvider.System);
    private readonly TcpClusterNetwork _client = new(TimeProvider.System);
    private readonly List<Connection> _connections = [];
    private IConnectionListener _listener = null!;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync() => _listener = await _server.BindAsync(new IPEndPoint(IPAddress.Loopback, 0), Token);

    public async ValueTask DisposeAsync()
    {
        foreach (var connection in _connections)
        {
            await connection.DisposeAsync();
        }

        await _listener.DisposeAsync();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Both_ends_continue_on_a_reader_thread(bool isByName)
    {
        var address = isByName ? new DnsEndPoint("localhost", ((IPEndPoint)_listener.EndPoint).Port) : _listener.EndPoint;
        var outbound = await _client.ConnectWithReaderThreadAsync(address, Token);
        var accepted = (await _listener.AcceptAsync(Token))!;
        _connections.AddRange([outbound, accepted]);
        await DecideAsync(outbound, accepted, ReaderPriority.Normal);

        Assert.False(await IsReadOnThreadPoolAsync(outbound, accepted));
        Assert.False(await IsReadOnThreadPoolAsync(accepted, outbound));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Closing_ends_the_thread_and_does_not_look_like_the_close_of_the_peer(bool aborts)
    {
        var (outbound, accepted) = await ConnectAsync(ReaderPriority.Normal);
        await Eventually.TrueAsync(() => _server.Readers.Count == 1);

        await Task.Run(aborts ? () => accepted.Abort() : accepted.Dispose, Token).SoonAsync();

        await Assert.ThrowsAsync<ClosedLocallyException>(async () => await accepted.Input.ReadAsync(Token));
        await Eventually.TrueAsync(() => _server.Readers.Count == 0);
    }

    [Fact]
    public async Task A_reset_by_the_peer_ends_the_thread()
    {
        var (outbound, accepted) = await ConnectAsync(ReaderPriority.Normal);

        outbound.Abort();

        await accepted.Closed.CancelledAsync().SoonAsync();
        await Eventually.TrueAsync(() => _server.Readers.Count == 0);
    }

    [Fact]
    public async Task A_connection_that_needs_no_thread_gives_it_up_without_receiving_anything()
    {
        var (outbound, accepted) = await ConnectAsync(ReaderPriority.None);

        await Eventually.TrueAsync(() => _server.Readers.Count == 0);
        Assert.True(accepted.LacksReaderThread);
        await IsReadOnThreadPoolAsync(outbound, accepted);
    }

    [Fact]
    public async Task Beyond_the_limit_a_session_uses_the_pool_until_a_thread_is_free_but_Raft_gets_a_thread()
    {
        for (var i = 0; i < ReaderThreads.MaxShared; i++)
        {
            await ConnectAsync(ReaderPriority.Normal);
        }

        var session = await ConnectAsync(ReaderPriority.Normal);
        var raft = await ConnectAsync(ReaderPriority.High);

        await Eventually.TrueAsync(() => !raft.Accepted.LacksReaderThread);
        Assert.False(await IsReadOnThreadPoolAsync(raft.Outbound, raft.Accepted));
        await IsReadOnThreadPoolAsync(session.Outbound, session.Accepted);
        Assert.True(session.Accepted.LacksReaderThread);

        raft.Outbound.Abort();
        _connections[0].Abort();

        // If the session has not begun its next read yet, that read takes the free thread at once, and the count is back at the limit.
        await Eventually.TrueAsync(() => _server.Readers.Count < ReaderThreads.MaxShared || !session.Accepted.LacksReaderThread);
        await IsReadOnThreadPoolAsync(session.Outbound, session.Accepted);
        await Eventually.TrueAsync(() => !session.Accepted.LacksReaderThread);
    }

    [Theory]
    [InlineData(nameof(StreamKind.Session), true, true)]
    [InlineData(nameof(StreamKind.Raft), false, true)]
    [InlineData(nameof(StreamKind.Raft), true, false)]
    [InlineData(nameof(StreamKind.State), true, false)]
    public async Task A_channel_on_the_pool_counts_only_if_renewals_need_it(string kind, bool isAccepted, bool counts)
    {
        var voters = new Dictionary<string, EndPoint> { ["a"] = _listener.EndPoint };
        var options = new ClusterPortOptions { ClusterId = "test", Self = "a", Process = Guid.NewGuid(), Voters = new(new(voters)) };
        var table = new SessionTable(options, TimeProvider.System, NullLogger.Instance);
        var (outbound, accepted) = await ConnectAsync(ReaderPriority.None);
        var connection = isAccepted ? accepted : outbound;
        await Eventually.TrueAsync(() => connection.LacksReaderThread);

        await using var channel = await table.CreateAsync(connection, new("b", Guid.NewGuid()), Enum.Parse<StreamKind>(kind), isAccepted);

        Assert.Equal(counts, table.LacksReaderThreads);
    }

    [Fact]
    public async Task Connections_that_follow_each_other_share_threads()
    {
        const int Connections = 50;
        var threads = new ReaderThreads();
        HashSet<Thread> used = [];
        for (var i = 0; i < Connections; i++)
        {
            var ran = new TaskCompletionSource<Thread>(TaskCreationOptions.RunContinuationsAsynchronously);
            Assert.True(threads.TryRun(ReaderPriority.Undecided, () => ran.SetResult(Thread.CurrentThread)));
            used.Add(await ran.Task.SoonAsync());
            await Eventually.TrueAsync(() => threads.Count == 0);
        }

        // A thread that has been idle for seconds exits, which can happen on a busy machine.
        Assert.InRange(used.Count, 1, Connections / 2);
    }

    /// <summary>Sends one byte to a waiting reader, and returns where the reader continues.</summary>
    private static async Task<bool> IsReadOnThreadPoolAsync(Connection sender, Connection receiver)
    {
        var reading = ReadAsync();
        await sender.WriteAsync(new byte[] { 7 }, Token);
        return await reading.SoonAsync();

        async Task<bool> ReadAsync()
        {
            var read = await receiver.Input.ReadAsync(Token).ConfigureAwait(false);
            var isOnThreadPool = Thread.CurrentThread.IsThreadPoolThread;
            Assert.Equal([7], read.Buffer.ToArray());
            receiver.Input.AdvanceTo(read.Buffer.End);
            await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
            return isOnThreadPool;
        }
    }

    private async Task<(Connection Outbound, Connection Accepted)> ConnectAsync(ReaderPriority priority)
    {
        var outbound = await _client.ConnectAsync(_listener.EndPoint, Token);
        var accepted = (await _listener.AcceptAsync(Token))!;
        _connections.AddRange([outbound, accepted]);
        await DecideAsync(outbound, accepted, priority);
        return (outbound, accepted);
    }

    /// <summary>Sets the priority, and sends a message, because a read that is pending on the pool stays there.</summary>
    private async Task DecideAsync(Connection outbound, Connection accepted, ReaderPriority priority)
    {
        accepted.SetReaderPriority(priority);
        if (priority == ReaderPriority.None)
        {
            return;
        }

        var getsThread = priority == ReaderPriority.High || _server.Readers.Count < ReaderThreads.MaxShared;
        await IsReadOnThreadPoolAsync(outbound, accepted);
        await Eventually.TrueAsync(() => !getsThread || !accepted.LacksReaderThread);
    }
}
