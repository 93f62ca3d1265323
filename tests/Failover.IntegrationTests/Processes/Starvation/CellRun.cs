using System.Diagnostics;

namespace Failover.IntegrationTests.Processes.Starvation;

/// <summary>Runs one cell of the starvation matrix in a cluster of processes, and observes its outcome.</summary>
internal sealed class CellRun(StarvationCell cell) : IAsyncDisposable
{
    /// <summary>Longer than a starved coordinator takes to resign.</summary>
    private static readonly TimeSpan ResignationTime = TimeSpan.FromSeconds(4);

    private readonly StarvingCluster _cluster = new()
    {
        VoterCount = cell.Voters,
        VotersLead = cell.Leader != LeaderRole.Coordinator,
        RoundTrip = cell.RoundTrip ?? (cell.Meanwhile == Disturbance.LeaderConnectionReset ? TimeSpan.Zero : null),
        Settings =
        [
            .. StarvingCluster.TolerantSettings,
            $"--Failover:LeaseDuration={cell.Lease}",
            "--Failover:MaxThreadPoolDelay=00:05:00",
            $"--Approvals={(cell.Meanwhile == Disturbance.SecondApproval ? 2 : 0)}",
            .. cell.Settings,
        ],
    };

    private string[] _starved = [];

    /// <summary>The time from the disturbance to the start of the successor's service, or null if there was no successor.</summary>
    public TimeSpan? SuccessorDelay { get; private set; }

    /// <summary>A responsive non-voting member, which submits the operators' commands.</summary>
    private string Operator => _cluster.Running.Except(_cluster.Voters).Except(_starved).Order(StringComparer.Ordinal).Last();

    public string Describe() => _cluster.Describe();

    /// <summary>Starts the members, and gives the leadership to the kind of member that the cell requires.</summary>
    public async Task StartAsync()
    {
        var areVotersCandidates = cell.Leader != LeaderRole.NonVoter;
        _cluster.StartVoters(areVotersCandidates);
        _cluster.Join("n1", isCandidate: !areVotersCandidates);
        if (!areVotersCandidates)
        {
            _cluster.Join("n2", isCandidate: true);
        }

        if (cell.Starved == StarvedRole.Standby)
        {
            _cluster.Join("n3", isCandidate: true);
        }

        await _cluster.SettleAsync();
        if (areVotersCandidates)
        {
            await MoveLeadershipAsync(cell.Leader == LeaderRole.Coordinator ? _cluster.Coordinator : Followers()[0]);
        }
    }

    public async Task<StarvationOutcome> ObserveAsync()
    {
        var leader = _cluster.SharedLeader!;
        var held = _cluster.Held;
        if (cell.Meanwhile == Disturbance.SecondApproval)
        {
            await _cluster.KillAsync(leader.Process);
            await _cluster.ExecuteAsync(Operator, "approve alice");
        }

        await StarveAsync(leader.Process);

        // The coordinator learns of a starvation after a lease and up to two renewals.
        await WaitAsync(1.5 * cell.Lease);
        var disturbedAt = Stopwatch.GetTimestamp();
        await DisturbAsync(leader.Process);

        // One lease may expire, the resulting log entry may make the coordinator resign, and then all other leases may expire.
        await WaitAsync(cell.Lease + ResignationTime + cell.Lease);
        var recoveredAt = Stopwatch.GetTimestamp();
        await _cluster.EndFloodAsync(_cluster.Running);
        await _cluster.UntilStarvationEndsAsync();
        await _cluster.SettleAsync();

        _cluster.AssertNoOverlap();
        return new StarvationOutcome(FindExpired(held), FindSuccessor(leader, disturbedAt, recoveredAt));
    }

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    private static Task WaitAsync(TimeSpan length) => Task.Delay(length, TimeProvider.System, TestContext.Current.CancellationToken);

    private string[] Followers() => [.. _cluster.Voters.Except([_cluster.Coordinator])];

    private async Task MoveLeadershipAsync(string target)
    {
        if (_cluster.SharedLeader!.Process != target)
        {
            await _cluster.ExecuteAsync(Operator, $"hand-over {target}");
            await _cluster.UntilAsync(() => _cluster.SharedLeader?.Process == target);
            await _cluster.SettleAsync();
        }
    }

    private async Task StarveAsync(string leader)
    {
        if (cell.Starved == StarvedRole.NextCoordinator)
        {
            await StarveNextCoordinatorAsync();
            return;
        }

        var standbys = _cluster.Running.Except(_cluster.Voters).Except([leader]).Order(StringComparer.Ordinal);
        _starved = cell.Starved switch
        {
            StarvedRole.Standby => [standbys.First()],
            StarvedRole.AllStandbys => [.. standbys],
            StarvedRole.Leader => [leader],
            StarvedRole.Coordinator => [_cluster.Coordinator],
            StarvedRole.AllFollowers => Followers(),
            StarvedRole.CoordinatorAndFollower => [_cluster.Coordinator, Followers()[0]],
            _ => [.. _cluster.Running.Prepend(_cluster.Coordinator).Distinct()],
        };
        foreach (var process in _starved)
        {
            await _cluster.SendAsync(process, cell.PoolDelay is { } delay ? $"backlog {(int)delay.TotalMilliseconds}" : "flood");
            await WaitAsync(cell.Stagger);
        }

        await _cluster.UntilAsync(() => _starved.All(_cluster.IsStarving));
    }

    private async Task StarveNextCoordinatorAsync()
    {
        var followers = Followers();
        foreach (var follower in followers)
        {
            await _cluster.ExecuteAsync(follower, "flood-when-elected");
        }

        await _cluster.KillAsync(_cluster.Coordinator);
        await _cluster.UntilAsync(() => followers.Any(_cluster.IsStarving));
        _starved = [followers.First(_cluster.IsStarving)];
        await _cluster.EndFloodAsync(followers.Except(_starved));
    }

    private async Task DisturbAsync(string leader)
    {
        switch (cell.Meanwhile)
        {
            case Disturbance.LeaderCrashes:
                await _cluster.KillAsync(leader);
                break;
            case Disturbance.Handover:
                await _cluster.SendAsync(Operator, "hand-over");
                break;
            case Disturbance.HandoverToStarvedMember:
                await _cluster.SendAsync(Operator, $"hand-over {_starved[0]}");
                break;
            case Disturbance.LeaderConnectionReset:
                _cluster.ResetSessionOf(leader);
                break;
            case Disturbance.StateConnectionReset:
                _cluster.ResetStateConnectionOf(leader);
                break;
            case Disturbance.SecondApproval:
                await _cluster.SendAsync(Operator, "approve bob");
                break;
        }
    }

    /// <summary>A member's dedicated election shows its lease, because nothing else ends that leadership.</summary>
    private ExpiredLeases FindExpired(ReportedLeadership[] before)
    {
        var leases = before.Where(each => each.Election != StarvingCluster.SharedElection && _cluster.Running.Contains(each.Process));
        string[] expired = [.. leases.Where(each => !_cluster.IsStillHeld(each)).Select(each => each.Process)];
        if (expired.Length == 0)
        {
            return ExpiredLeases.None;
        }

        if (expired.Length == leases.Count())
        {
            return ExpiredLeases.All;
        }

        return expired.All(_starved.Contains) ? ExpiredLeases.Starved : ExpiredLeases.Responsive;
    }

    private SuccessorStart FindSuccessor(ReportedLeadership leader, long disturbedAt, long recoveredAt)
    {
        if (_cluster.FindSuccessor(leader) is not { } successor)
        {
            return SuccessorStart.NotNeeded;
        }

        SuccessorDelay = Stopwatch.GetElapsedTime(disturbedAt, successor.BeganAt);
        if (successor.BeganAt >= recoveredAt)
        {
            return SuccessorStart.AfterStarvation;
        }

        // Only an expiry replaces a leader that has neither crashed nor received a handover request.
        var hasExpired = cell.Meanwhile is Disturbance.Nothing or Disturbance.LeaderConnectionReset;
        return hasExpired || SuccessorDelay > cell.Lease ? SuccessorStart.AfterExpiry : SuccessorStart.AsUsual;
    }
}
