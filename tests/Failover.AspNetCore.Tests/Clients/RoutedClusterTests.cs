using System.Diagnostics;
using static Failover.AspNetCore.Tests.Clients.RoutedCluster;

namespace Failover.AspNetCore.Tests.Clients;

public sealed class RoutedClusterTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task No_request_fails_or_is_repeated_through_a_handover_and_a_planned_stop()
    {
        await using var cluster = new RoutedCluster(TolerantTimings.ApplyWithStableCoordinator);
        await cluster.StartAsync();
        var first = await cluster.Members.WaitForLeaderAsync(Election);
        var second = cluster.Members.Names.First(name => name != first.Name);
        HttpClient[] clients = [cluster.ClientOf(first.Name), await cluster.JoinClientAsync()];
        var (sent, isOver) = (0, false);
        var load = Enumerable.Range(0, 6).Select(index => Task.Run(
            async () =>
            {
                while (!Volatile.Read(ref isOver))
                {
                    await OrderAsync(clients[index % 2], Interlocked.Increment(ref sent));
                }
            },
            Cancel)).ToArray();

        try
        {
            await ServesAsync(first.Name);
            await first.Election(Election).HandOverAsync(second, Cancel);
            await ServesAsync(second);
            await cluster.Members.StopAsync(second);
            await cluster.Members.WaitUntilAsync(() => Leader() is not null, () => "there is no successor");
            await ServesAsync(Leader()!);
        }
        finally
        {
            Volatile.Write(ref isOver, true);
        }

        await Task.WhenAll(load);
        Assert.Equal(Enumerable.Range(1, sent), cluster.Processed.Select(entry => entry.Order).Order());

        string? Leader() => first.Election(Election).Current.Leader?.Member is { } name && name != second ? name : null;

        Task ServesAsync(string member)
        {
            var before = Volatile.Read(ref sent);
            return cluster.Members.WaitUntilAsync(
                () => load.Any(loop => loop.IsFaulted)
                    || cluster.Processed.Count(entry => entry.Order > before && entry.Member == member) > 50,
                () => $"{member} processes no orders");
        }
    }

    [LongFact]
    public async Task Requests_to_a_frozen_leader_fail_without_the_handover_grace_and_the_next_reaches_its_successor()
    {
        await using var cluster = new RoutedCluster(options => options.LeaseDuration = TimeSpan.FromSeconds(2));
        await cluster.StartAsync();
        using var client = await cluster.JoinClientAsync();
        var frozen = await OrderAsync(client, 1);

        var watch = Stopwatch.StartNew();
        cluster.Freeze(frozen);
        var errors = await Task.WhenAll(
            Enumerable.Range(2, 8).Select(order => Assert.ThrowsAsync<HttpRequestException>(() => OrderAsync(client, order))));
        var elapsed = watch.Elapsed;
        var successor = await OrderAsync(client, 10);

        Assert.All(errors, error => Assert.Contains("was replaced", error.Message, StringComparison.Ordinal));
        Assert.NotEqual(frozen, successor);
        Assert.InRange(elapsed, TimeSpan.Zero, RoutedCluster.HandoverGrace);
    }

    private static async Task<string> OrderAsync(HttpClient client, int order)
    {
        using var response = await client.PostAsJsonAsync("/orders", order, Cancel);
        return await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync(Cancel);
    }
}
