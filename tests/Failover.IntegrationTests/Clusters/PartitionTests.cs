using System.Collections.Concurrent;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Failover.IntegrationTests.Clusters;

/// <summary>Partition sets on whole members. <c>BalancerTests</c> counts the moves on a fake clock.</summary>
public sealed class PartitionTests
{
    private const string Orders = "orders";

    private readonly Owners _owners = new();

    [Fact]
    public Task No_key_has_two_owners_while_members_go_from_3_to_5_to_2_to_4() => ChangeMembersAsync(64);

    [LongFact]
    public Task The_largest_set_follows_the_same_membership_changes() => ChangeMembersAsync(PartitionSet.MaxCount);

    [Fact]
    public async Task A_member_with_another_count_leads_nothing_and_logs_why()
    {
        var (count, log) = (4, new LogRecorder());
        await using var cluster = new TestCluster(
            1, failover => AddOrders(failover, count).Services.AddSingleton<ILoggerProvider>(log), TolerantTimings.Apply);
        await cluster.StartAsync();
        await cluster.WaitForPartitionsAsync(Orders);
        await cluster.StopAsync("n1");

        count = 8;
        await cluster.StartAsync("n1");
        await cluster.WaitUntilAsync(
            () => log.Warnings.Any(line => line.StartsWith("2206 This member is not a candidate of orders: its", StringComparison.Ordinal)),
            () => "the member has not logged the different count");

        Assert.Empty(cluster["n1"].GetPartitions(Orders));
        var view = cluster["n1"].Host.Services.GetRequiredService<IFailoverCluster>();
        await cluster.WaitUntilAsync(() => view.FindPartitionSet(Orders) is { Count: 4 }, () => "the committed count is unknown");
        var operations = cluster["n1"].Host.Services.GetRequiredService<Failover.Operations.IFailoverOperations>();
        await cluster.WaitUntilAsync(
            () => operations.Status.RejectedRegistrations is [{ Member: "n1", Name: Orders }], () => "the status lacks the rejection");
    }

    [Fact]
    public async Task Application_code_sees_members_join_and_leave()
    {
        await using var cluster = new TestCluster(1, _ => { }, options =>
        {
            TolerantTimings.Apply(options);
            options.AdvertisedAddress = $"http://{options.Member}:8080";
            options.Labels["zone"] = "east";
        });
        await cluster.StartAsync();
        using var timeout = new CancellationTokenSource(cluster.Patience);
        await using var lists = cluster["n1"].Host.Services.GetRequiredService<IFailoverCluster>()
            .WatchMembersAsync(timeout.Token)
            .GetAsyncEnumerator(timeout.Token);

        await cluster.JoinAsync("w1");
        await ReadUntilAsync("n1", "w1");
        Assert.Equal(
            [("http://n1:8080", "east", true), ("http://w1:8080", "east", false)],
            lists.Current.Select(member => (member.Address!, member.Labels["zone"], member.IsVoter)));

        await cluster.StopAsync("w1");
        await ReadUntilAsync("n1");

        await cluster.StopAsync("n1");
        Assert.False(await lists.MoveNextAsync());

        async Task ReadUntilAsync(params string[] names)
        {
            do
            {
                Assert.True(await lists.MoveNextAsync());
            }
            while (!lists.Current.Select(member => member.Name).SequenceEqual(names));
        }
    }

    [Fact]
    public async Task A_restarted_member_lists_no_members_from_its_stored_log()
    {
        await using var cluster = new TestCluster(2, failover => failover.AddElection("jobs"), TolerantTimings.Apply);
        await cluster.StartAsync();
        await cluster.WaitForCandidatesAsync("jobs");
        await cluster.CrashAsync("n2");
        await cluster.CrashAsync("n1");

        await cluster.StartAsync("n1");

        Assert.Empty(cluster["n1"].Host.Services.GetRequiredService<IFailoverCluster>().Members);
    }

    [Theory]
    [InlineData("orders.3", "Elections:orders.3", "is the name of a partition of 'orders'")]
    [InlineData("ORDERS", "Elections:ORDERS", "is a partition set, but AddLeaderService<Processor>")]
    public async Task A_name_clash_prevents_the_start(string election, string setting, string problem)
    {
        await using var cluster = new TestCluster(
            1, failover => AddOrders(failover, 4).AddElection(election).AddLeaderService<Processor>(election));

        var error = await Assert.ThrowsAsync<OptionsValidationException>(() => cluster.StartAsync());

        Assert.Contains(setting, error.Message, StringComparison.Ordinal);
        Assert.Contains(problem, error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void One_host_cannot_register_two_counts()
    {
        var failover = AddOrders(new ServiceCollection().AddFailover(), 4);

        var error = Assert.Throws<ArgumentException>(() => AddOrders(failover, 8));

        Assert.Contains("already registered with 4 partitions", error.Message, StringComparison.Ordinal);
    }

    private async Task ChangeMembersAsync(int count)
    {
        await using var cluster = new TestCluster(3, failover => AddOrders(failover, count), TolerantTimings.Apply)
        {
            Patience = TimeSpan.FromMinutes(3),
        };
        await cluster.StartAsync();
        await cluster.WaitForPartitionsAsync(Orders);

        await Task.WhenAll(cluster.JoinAsync("w1"), cluster.JoinAsync("w2"));
        await cluster.WaitForPartitionsAsync(Orders);

        await Task.WhenAll(cluster.StopAsync("w1"), cluster.StopAsync("w2"));
        await cluster.StopAsync("n3");
        await cluster.WaitForPartitionsAsync(Orders);

        await Task.WhenAll(cluster.StartAsync("n3"), cluster.JoinAsync("w3"));
        await cluster.WaitForPartitionsAsync(Orders);

        var operations = cluster["w3"].Operations();
        await cluster.WaitUntilAsync(
            () => operations.Status.PartitionSets is [var set] && set.Led == count && set.Leaders.Values.All(share => share == count / 4),
            () => "the status does not show an even set");
        await cluster.WaitUntilAsync(() => _owners.Latest.Count == count, () => "not every partition's service has run");
        Assert.Empty(_owners.Violations);
    }

    private IFailoverBuilder AddOrders(IFailoverBuilder failover, int count)
    {
        failover.Services.AddSingleton(_owners);
        return failover.AddPartitionedLeaderService<Processor>(Orders, count, election => election.BalanceDelay = TimeSpan.Zero);
    }

    private sealed class Owners
    {
        /// <summary>The leadership with the highest term, by partition index.</summary>
        public ConcurrentDictionary<int, Leadership> Latest { get; } = [];

        public ConcurrentQueue<string> Violations { get; } = [];

        public void Add(PartitionInfo partition, Leadership leadership)
        {
            lock (Latest)
            {
                // A service may start late, after its successor, so the terms give the order.
                var other = Latest.GetOrAdd(partition.Index, leadership);
                var (earlier, later) = other.Term < leadership.Term ? (other, leadership) : (leadership, other);
                if (partition.Election != leadership.Election || (earlier != later && earlier.IsHeld))
                {
                    Violations.Enqueue($"{partition} as {leadership.Election} in term {leadership.Term}");
                }

                Latest[partition.Index] = later;
            }
        }
    }

    private sealed class Processor(PartitionInfo partition, Owners owners) : LeaderService
    {
        protected internal override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
        {
            owners.Add(partition, leadership);
            await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost);
        }
    }
}
