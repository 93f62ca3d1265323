using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.IntegrationTests.Clusters;

/// <summary>Faults that end a leadership by its lease. The lease is short here, so no test may expect a leadership to last.</summary>
public sealed class LeaseExpiryTests : IAsyncLifetime
{
    private const string Election = "work";

    private readonly WorkIntervals _work = new();
    private readonly TestCluster _cluster;

    public LeaseExpiryTests()
    {
        _cluster = new TestCluster(3, failover =>
        {
            failover.Services.AddSingleton(_work);
            failover.AddElection(Election).AddLeaderService<WorkRecorder>(Election);
        });
    }

    /// <summary>Waits for the first recorded work, so that a successor's work can be compared with it.</summary>
    public async ValueTask InitializeAsync()
    {
        await _cluster.StartAsync();
        await _cluster.WaitUntilAsync(() => _work.HaveBegun, () => "nobody acts");
    }

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    [Fact]
    public async Task A_partitioned_leader_stops_by_itself_and_is_replaced()
    {
        var leader = await _cluster.WaitForLeaderAsync(Election);
        var leadership = leader.Election(Election).Leadership!;
        Isolate(leader.Name);

        var next = await _cluster.WaitForLeaderAsync(Election, leadership.Term);

        Assert.False(leadership.IsHeld);
        Assert.NotEqual(leader.Name, next.Name);
        _cluster.Network.Heal();
        await _cluster.WaitUntilAsync(
            () => leader.Election(Election).Current.Term > leadership.Term, () => $"{leader.Name} does not know its successor");
        await AssertOneLeaderAsync(leadership.Term);
    }

    [Fact]
    public async Task Without_a_majority_there_is_no_leader_until_the_network_heals()
    {
        var leader = await _cluster.WaitForLeaderAsync(Election);
        var leadership = leader.Election(Election).Leadership!;
        foreach (var name in _cluster.Names)
        {
            Isolate(name);
        }

        await _cluster.WaitUntilAsync(() => !_cluster.Running.Any(member => member.Election(Election).IsLeader), () => "a member still leads");

        // IsHeld reads the clock. The token follows it: a thread has to wake up and cancel it, within the safety margin.
        await _cluster.WaitUntilAsync(() => leadership.Token.IsCancellationRequested, () => "the token is not cancelled");

        _cluster.Network.Heal();
        await AssertOneLeaderAsync(leadership.Term);
    }

    [Fact]
    public async Task A_leader_that_receives_no_responses_is_replaced()
    {
        var leader = await _cluster.WaitForLeaderAsync(Election);
        var term = leader.Election(Election).Current.Term;
        foreach (var other in Others(leader.Name))
        {
            _cluster.Network.Cut(other, leader.Name);
        }

        var next = await _cluster.WaitForLeaderAsync(Election, term);

        Assert.NotEqual(leader.Name, next.Name);
        await AssertOneLeaderAsync(term);
    }

    [Fact]
    public async Task A_member_whose_listener_fails_stops_leading()
    {
        var leader = await _cluster.WaitForLeaderAsync(Election);
        var leadership = leader.Election(Election).Leadership!;

        _cluster.Network.FailListener(leader.Name);

        await _cluster.WaitUntilAsync(() => !leadership.IsHeld, () => "the leadership is still held");
        await AssertOneLeaderAsync(leadership.Term);
    }

    private async Task AssertOneLeaderAsync(long endedTerm)
    {
        await _work.WaitForWorkAfterAsync(endedTerm);
        _work.AssertOneLeader();
    }

    private IEnumerable<string> Others(string name) => _cluster.Names.Where(other => other != name);

    private void Isolate(string name)
    {
        foreach (var other in Others(name))
        {
            _cluster.Network.Partition(name, other);
        }
    }
}
