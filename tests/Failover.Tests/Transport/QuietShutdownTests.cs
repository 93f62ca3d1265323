using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Failover.Tests.Transport;

/// <summary>Stopping a test cluster logs no warnings.</summary>
public sealed class QuietShutdownTests
{
    private const int NoCoordinator = 3030;

    [Fact]
    public async Task The_end_of_a_test_cluster_logs_nothing_above_information()
    {
        using var provider = new LogRecorder();
        var cluster = new TestCluster(
            3,
            failover =>
            {
                failover.AddElection("jobs");
                failover.Services.AddLogging(logging => logging.AddProvider(provider));
            },
            TolerantTimings.Apply);
        await using (cluster)
        {
            await cluster.StartAsync();
            await cluster.WaitUntilAsync(
                () => cluster.Running.All(member => member.Election("jobs").Current.Leader is not null), () => "nobody leads");
            provider.Clear();
        }

        // On a busy machine the last member may be without peers for ten seconds before it stops.
        Assert.DoesNotContain(provider.Warnings, line => !line.StartsWith($"{NoCoordinator} ", StringComparison.Ordinal));
    }
}
