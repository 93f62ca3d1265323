using Demo.Faults;
using TaskDispatch.Cluster;
using TaskDispatch.Records;

namespace Failover.IntegrationTests.Processes;

/// <summary>
/// Real member processes under signals. Whatever the fault, the members' own records, stamped with one monotonic clock, must show one
/// leader at a time and rising terms, and no acknowledged task may be lost or recorded twice.
/// </summary>
[Collection<MemberProcesses>]
public sealed class ProcessFaultTests(WorkingCluster shared) : IClassFixture<WorkingCluster>, IAsyncLifetime
{
    private readonly DispatchCluster _cluster = shared.Members;
    private readonly FaultInjector _faults = shared.Faults;

    public async ValueTask InitializeAsync() => await shared.ReadyAsync();

    public ValueTask DisposeAsync()
    {
        _cluster.KeepFiles |= TestContext.Current.TestState?.Result == TestResult.Failed;
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task A_killed_leader_is_replaced()
    {
        var outcome = await _faults.KillLeaderAsync();

        Assert.NotEqual(outcome.From, outcome.To);
        await shared.CheckAsync(Eventually.Limit);
    }

    [Fact]
    public async Task A_paused_leader_is_replaced_and_is_harmless_when_it_resumes()
    {
        var outcome = await _faults.PauseLeaderAsync();

        // It rejoins with a new session, and sees the term that began meanwhile.
        var back = await _cluster.Records.WaitForAsync(
            line => line.Member == outcome.From && line.Kind == RecordKind.LeaderSeen && line.Term >= outcome.Term, 0, Eventually.Limit);
        Assert.NotNull(back);
        Assert.NotEqual(outcome.From, outcome.To);
        await shared.CheckAsync(Eventually.Limit);
    }

    [LongFact]
    public async Task A_leader_that_is_terminated_stops_its_service_before_the_next_begins()
    {
        var outcome = await _faults.StopLeaderAsync();

        var ended = Assert.Single(_cluster.Records.Lines, line => line.Kind == RecordKind.LeadershipEnded && line.Term == outcome.Term - 1);
        var began = Assert.Single(_cluster.Records.Lines, line => line.Kind == RecordKind.LeadershipBegan && line.Term == outcome.Term);
        Assert.True(ended.AtNanoseconds < began.AtNanoseconds);
        await shared.CheckAsync(Eventually.Limit);
    }

    [LongFact]
    public async Task A_killed_coordinator_changes_no_leadership()
    {
        await PartLeaderFromCoordinatorAsync();
        var outcome = await _faults.KillCoordinatorAsync();

        Assert.Null(outcome.WithoutLeader);
        await shared.CheckAsync(Eventually.Limit);
    }

    /// <summary>
    /// Moves the leadership away from the coordinator. If that is rejected, the cluster separates the roles itself after at least ten
    /// seconds.
    /// </summary>
    private async Task PartLeaderFromCoordinatorAsync()
    {
        var leader = (await _faults.LeaderAsync()).Member;
        if (await _cluster.FindCoordinatorAsync() == leader)
        {
            using var client = new HttpClient();
            using var answer = await client.PostAsync(new Uri(_cluster.HttpAddress(leader), "leadership/hand-over"), content: null, TestContext.Current.CancellationToken);
        }
    }
}
