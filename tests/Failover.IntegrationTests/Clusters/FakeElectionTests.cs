using Failover.Testing;

namespace Failover.IntegrationTests.Clusters;

/// <summary>An election without a cluster, for tests of applications.</summary>
public sealed class FakeElectionTests
{
    private readonly FakeElection _election = new("orders");

    private static CancellationToken Cancelled => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_service_runs_while_the_fake_election_is_led()
    {
        var service = new Counting();
        var running = _election.RunAsync(service);
        Assert.Equal(0, service.Term);

        var leadership = _election.Grant();
        await service.Started.Task.WaitAsync(Cancelled);
        Assert.Equal((1, true), (service.Term, _election.IsLeader));

        _election.Revoke();
        await running;
        Assert.False(leadership.IsHeld);
        Assert.Equal(VacancyCause.Operator, _election.Current.Cause);
    }

    [Fact]
    public void An_expiry_is_known_before_anything_is_cancelled()
    {
        var leadership = _election.Grant();

        _election.Lapse();

        Assert.Equal((false, false), (leadership.IsHeld, leadership.Token.IsCancellationRequested));
        Assert.Throws<LeadershipLostException>(leadership.ThrowIfLost);
    }

    [Fact]
    public async Task Terms_rise_with_every_leader_and_watchers_see_each_change()
    {
        await using var watcher = _election.WatchAsync(Cancelled).GetAsyncEnumerator(Cancelled);
        Assert.True(await watcher.MoveNextAsync());
        Assert.Equal(0, watcher.Current.Term);

        _election.Grant();
        _election.ElectOther("n3", "http://n3");
        await Assert.ThrowsAsync<LeadershipLostException>(() => _election.ConfirmAsync(Cancelled));
        _election.Grant();

        List<(long, string?)> seen = [];
        while (seen.Count < 5 && await watcher.MoveNextAsync())
        {
            seen.Add((watcher.Current.Term, watcher.Current.Leader?.Member));
        }

        Assert.Equal([(1, "n1"), (1, null), (2, "n3"), (2, null), (3, "n1")], seen);
    }

    [Fact]
    public async Task A_wait_for_progress_ends_with_the_first_report()
    {
        var waiting = _election.WaitForProgressAsync(CancellationToken.None);
        var leadership = _election.Grant();
        Assert.False(waiting.IsCompleted);

        leadership.ReportProgress();

        await waiting.SoonAsync();
    }

    [Fact]
    public void An_earlier_report_counts_until_the_next_grant()
    {
        _election.Grant().ReportProgress();
        _election.Revoke();
        Assert.True(_election.WaitForProgressAsync(Cancelled).IsCompletedSuccessfully);

        _election.Grant();

        Assert.False(_election.WaitForProgressAsync(Cancelled).IsCompleted);
    }

    [Fact]
    public async Task A_wait_for_progress_ignores_a_former_leader_and_can_be_cancelled()
    {
        using var timeout = new CancellationTokenSource();
        var former = _election.Grant();
        _election.Grant();
        former.ReportProgress();

        var waiting = _election.WaitForProgressAsync(timeout.Token);
        await timeout.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(waiting.SoonAsync);
    }

    private sealed class Counting : LeaderService
    {
        public TaskCompletionSource Started { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public long Term { get; private set; }

        protected internal override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
        {
            Term = leadership.Term;
            Started.SetResult();
            await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost);
        }
    }
}
