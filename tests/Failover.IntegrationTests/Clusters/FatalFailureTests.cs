using Failover.Driver;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.IntegrationTests.Clusters;

/// <summary>Under StopHost, further services can fail before the host's stop reaches the member.</summary>
public sealed class FatalFailureTests
{
    private const string Election = "export";

    [Fact]
    public async Task The_shutdown_reports_the_first_failure_of_the_current_term()
    {
        await using var cluster = new TestCluster(1, failover => failover.AddElection(Election), options =>
        {
            TolerantTimings.Apply(options);
            options.Candidate = options.Member == "a";
        });
        await cluster.StartAsync();
        await cluster.JoinAsync("a");
        var leader = await cluster.WaitForLeaderAsync(Election);
        var driver = leader.Host.Services.GetRequiredService<IMemberDriver>();

        driver.ReportFatalFailure(Election, term: 0, "an earlier term");
        driver.ReportFatalFailure(Election, term: 1, "the cause");
        driver.ReportFatalFailure(Election, term: 1, "a consequence");
        await cluster.StopAsync("a");

        var operations = cluster["n1"].Operations();
        await Eventually.TrueAsync(() => operations.FindElection(Election) is { Leader: null });
        var election = operations.FindElection(Election)!;
        Assert.Equal(VacancyCause.ServiceFailed, election.Cause);
        Assert.Contains("the cause", election.WhyVacant, StringComparison.Ordinal);
    }
}
