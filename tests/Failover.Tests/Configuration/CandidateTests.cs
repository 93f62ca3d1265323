using Failover.Driver;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.Tests.Configuration;

public sealed class CandidateTests
{
    [Theory]
    [InlineData(null, null, "jobs mail orders.0")]
    [InlineData("true", "false", "mail")]
    [InlineData("false", null, "")]
    [InlineData("false", "true", "")]
    public async Task A_member_registers_only_if_neither_level_is_false(string? member, string? election, string registered)
    {
        var services = new ServiceCollection();
        var section = OptionsTester.Section(
            ("Candidate", member), ("Elections:jobs:Candidate", election), ("Elections:orders:Candidate", election));
        services.AddFailover(section)
            .AddElection("jobs")
            .AddElection("mail")
            .AddPartitionedLeaderService<Idle>("orders", 1);
        await using var provider = services.BuildServiceProvider();

        var registrations = provider.GetRequiredService<DriverSettings>().Session.AllRegistrations;
        Assert.Equal(registered, string.Join(' ', registrations.Select(registration => registration.Election)));
    }

    [Fact]
    public async Task A_member_that_is_no_candidate_sees_the_leader_but_does_not_succeed_it()
    {
        await using var cluster = new TestCluster(1, failover => failover.AddElection("jobs").AddLeaderService<Idle>("jobs"), options =>
        {
            TolerantTimings.Apply(options);
            options.Candidate = options.Member == "worker";
        });
        await cluster.StartAsync();
        var election = cluster["n1"].Host.Services.GetRequiredService<ILeaderElection>();

        await cluster.JoinAsync("worker");
        await cluster.WaitUntilAsync(() => election.Current is { Leader.Member: "worker", Term: 1 }, () => "n1 does not see the leader");
        await cluster.StopAsync("worker");
        await cluster.WaitUntilAsync(() => election.Current.IsVacant, () => "n1 does not see the vacancy");
        await cluster.JoinAsync("worker");

        await cluster.WaitUntilAsync(() => election.Current is { Leader.Member: "worker", Term: 2 }, () => "another member led meanwhile");
    }

    private sealed class Idle : LeaderService
    {
        protected internal override Task ExecuteAsync(Leadership leadership, CancellationToken lost) => Task.CompletedTask;
    }
}
