using Failover;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

var builder = Host.CreateApplicationBuilder(args);
builder.Services.AddFailover(builder.Configuration.GetSection("Failover"))
    .AddPartitionedLeaderService<OrderProcessor>("orders", partitions: 6, orders => orders.BalanceDelay = TimeSpan.FromSeconds(5));
builder.Services.AddHostedService<MemberReporter>();
await builder.Build().RunAsync();

/// <summary>Runs once for each partition, on the member that leads it.</summary>
/// <remarks>For work that repeats, use <c>AddPartitionSet</c> and <c>AddLeaderLoop</c> instead: docs/guides/partitions.md.</remarks>
internal sealed class OrderProcessor(PartitionInfo partition) : LeaderService
{
    private static readonly string[] Customers = [.. Enumerable.Range(1, 24).Select(number => $"customer-{number}")];

    protected override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
    {
        Console.WriteLine($"{partition} started in term {leadership.Term}: {string.Join(", ", Customers.Where(partition.Contains))}");
        await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        Console.WriteLine($"{partition} stopped");
    }
}

/// <summary>Runs on every member.</summary>
internal sealed class MemberReporter(IFailoverCluster cluster) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await foreach (var members in cluster.WatchMembersAsync(stoppingToken))
        {
            Console.WriteLine($"members: [{string.Join(", ", members.Select(member => member.Name))}]");
        }
    }
}
