using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Failover.IntegrationTests.Clusters;

/// <summary>A member that cannot write the log of the next voter set.</summary>
public sealed class FailedMembershipChangeTests : IAsyncDisposable
{
    private readonly TestCluster _cluster;

    public FailedMembershipChangeTests() => _cluster = new TestCluster(3, failover => failover.AddElection("orders"), Configure);

    [Fact]
    public async Task A_new_voter_that_cannot_create_its_log_stops_cleanly_and_can_be_restarted()
    {
        await _cluster.StartAsync();
        await _cluster.StartAsync("n4");
        await _cluster.WaitForCandidatesAsync("orders");

        // A file where the log's directory belongs.
        var obstacle = Path.Combine(_cluster.DataDirectory("n4"), "voters-2");
        await File.WriteAllTextAsync(obstacle, "", TestContext.Current.CancellationToken);
        var command = new OperatorCommand.AddMember("n4", new OperatorNote("ann", "a fourth site", "add-n4", "test"));
        var result = await _cluster["n1"].ExecuteWithRetryAsync(command);
        Assert.True(result.Done, result.Message);

        var stopping = _cluster["n4"].Host.Services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping;
        await _cluster.WaitUntilAsync(() => stopping.IsCancellationRequested, () => "n4 has not failed");
        await _cluster.StopAsync("n4");

        File.Delete(obstacle);
        await _cluster.StartAsync("n4");
        await _cluster.WaitForCandidatesAsync("orders");
    }

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    private void Configure(FailoverOptions options)
    {
        options.LeaseDuration = TimeSpan.FromSeconds(10); // Tolerates a busy machine.
        if (options.Member == "n4")
        {
            _cluster.ConfigureNewMember(options, "n1");
        }
    }
}
