using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Failover.Tests.Transport;

/// <summary>The end of a test is nothing to warn of.</summary>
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

        // Where the machine is busy, the last member may have missed the others for ten seconds before it ends.
        Assert.DoesNotContain(provider.Warnings, line => !line.StartsWith($"{NoCoordinator} ", StringComparison.Ordinal));
    }
}
