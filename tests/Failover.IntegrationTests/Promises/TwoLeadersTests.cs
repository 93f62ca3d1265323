using Failover.IntegrationTests.Randomized;
using Failover.Membership;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.IntegrationTests.Promises;

/// <summary>Shows that <see cref="PromiseTests"/> can report two leaders of a key, by running its service on fake elections.</summary>
public sealed class TwoLeadersTests
{
    private static readonly ElectionKey Acme = new("manual-0", "acme");

    private readonly Journal _journal = new(1, "two-leaders");
    private readonly Application _application = new(1, new Uri("http://localhost"), new KeyStore(), new ProblemLog());

    [Fact]
    public Task A_leader_that_remains_after_its_successor_has_started_is_reported() => StartSuccessorAsync(
        hasLeaseExpired: false,
        () => Assert.Contains("while n1#1 still holds term 1", _journal.Describe(), StringComparison.Ordinal));

    [Fact]
    public Task A_key_with_two_leaders_does_not_count_as_served() =>
        StartSuccessorAsync(hasLeaseExpired: false, () => Assert.Throws<InvalidOperationException>(_application.FindServed));

    [Fact]
    public Task A_service_that_outlives_its_lease_is_not_a_second_leader() => StartSuccessorAsync(hasLeaseExpired: true, () =>
    {
        Assert.False(_journal.HasFindings, _journal.Describe());
        Assert.Equal("n2", _application.FindServed()[Acme.Election]);
    });

    private async Task StartSuccessorAsync(bool hasLeaseExpired, Action assert)
    {
        // The checker identifies the history by a real member's state.
        await using var cluster = new TestCluster(1, failover => failover.AddElection("other"));
        await cluster.StartAsync();
        var feed = (await cluster.WaitForLeaderAsync("other")).Host.Services.GetRequiredService<ClusterFeed>();
        var safety = new SafetyChecker(_journal);
        var (first, second) = (FakeElection.ForKey(Acme, "n1"), FakeElection.ForKey(Acme, "n2"));

        var firstRun = ServeAsync("n1", first.Grant());
        if (hasLeaseExpired)
        {
            first.Lapse();
        }

        second.ElectOther("n1");
        var secondRun = ServeAsync("n2", second.Grant());
        assert();

        first.Revoke();
        second.Revoke();
        await Task.WhenAll(firstRun, secondRun).SoonAsync();

        Task ServeAsync(string member, Leadership leadership) =>
            new RecordedService(_application, new MemberInstance(member, 1, _journal, safety), feed, safety)
                .ExecuteAsync(leadership, leadership.Token);
    }
}
