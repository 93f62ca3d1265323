using System.Collections.Concurrent;
using System.Net;
using Failover.Raft;
using Failover.Transport;

namespace Failover.Tests.Diagnostics;

/// <summary>An operation that fails after its caller has stopped waiting raises no event in the application.</summary>
[Collection<RunsAlone>]
public sealed class UnobservedTaskTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public Task A_Raft_request_whose_channel_closes_during_the_send_is_observed() => AssertObservedAsync("member 'peer'", async () =>
    {
        await using var cluster = ManualCluster.Create(1);
        using var port = cluster.Network.Join("m1");
        using var peer = cluster.Network.Join("peer");
        var link = new MemberLink("peer", port, cluster.SettingsOf("m1"), () => Eventually.Limit, TimeProvider.System);
        await link.WaitUntilOpenAsync(Token);
        cluster.Network.Sending = (_, _, _) => Close(link);

        await Assert.ThrowsAsync<IOException>(() => link.SendAsync(RaftRequest.Ping, limit: null, Token));
    });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public Task A_DNS_lookup_that_fails_after_a_cancellation_is_observed(bool isBinding) => AssertObservedAsync("late lookup", async () =>
    {
        var lookup = new TaskCompletionSource<IPAddress[]>();
        var network = new TcpClusterNetwork(TimeProvider.System, _ => lookup.Task);
        var (name, cancelled) = (new DnsEndPoint("localhost", 0), new CancellationToken(canceled: true));
        Task waiting = isBinding ? network.BindAsync(name, cancelled).AsTask() : network.ResolveAsync(name, useCache: false, cancelled);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => waiting);

        lookup.SetException(new IOException("late lookup"));
    });

    private static void Close(MemberLink link) => link.DisposeAsync().AsTask().GetAwaiter().GetResult();

    /// <summary>Counts only the exceptions that contain the text, because earlier tests may have left others.</summary>
    private static async Task AssertObservedAsync(string text, Func<Task> scenario)
    {
        var unobserved = new ConcurrentQueue<string>();
        TaskScheduler.UnobservedTaskException += Record;
        try
        {
            await Task.Run(scenario, Token).SoonAsync();

            // The thread that ran the scenario can keep its tasks alive for a moment.
            for (var collection = 0; collection < 3; collection++)
            {
                await Task.Delay(TimeSpan.FromMilliseconds(10), TimeProvider.System, Token);
                GC.Collect();
                GC.WaitForPendingFinalizers();
            }
        }
        finally
        {
            TaskScheduler.UnobservedTaskException -= Record;
        }

        Assert.DoesNotContain(unobserved, message => message.Contains(text, StringComparison.Ordinal));

        void Record(object? sender, UnobservedTaskExceptionEventArgs raised) => unobserved.Enqueue(raised.Exception.Message);
    }
}
