namespace Failover.IntegrationTests.Histories;

/// <summary>Members with empty data directories do not revive the history that a removed voter has kept.</summary>
public sealed class WipedVoterTests : IAsyncDisposable
{
    private const int WaitsForVoter = 4034;

    private static readonly string[] Wiped = ["n2", "n3"];

    private HistoryCluster _cluster = null!;
    private bool _usesJoin;

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Wiped_members_wait_for_the_survivor_although_a_removed_voter_lists_them(bool usesJoin)
    {
        await StartAsync(voters: 4);
        await _cluster.ExecuteAsync("n1", by => new OperatorCommand.RemoveMember("n4", by));
        await Eventually.TrueAsync(() => File.Exists(_cluster.FileOf("n4", "removed")));
        await RecoverOutOfReachAsync();

        _usesJoin = usesJoin;
        await _cluster.Members.StartAsync("n4");
        await Task.WhenAll(Wiped.Select(_cluster.Members.StartAsync));

        await Eventually.TrueAsync(() => Wiped.Any(HasAdoptedVoterSet) || CountEvents(WaitsForVoter) >= Wiped.Length);
        Assert.DoesNotContain(Wiped, HasAdoptedVoterSet);
        await AddToSurvivorAsync();
    }

    /// <summary>That voter serves its state as a voter, but it also remembers the storage epochs of the wiped members.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_voter_that_was_removed_while_it_was_down_stops_the_wiped_members(bool usesJoin)
    {
        await StartAsync(voters: 5);
        await _cluster.ExecuteAsync("n1", by => new OperatorCommand.RemoveMember("n5", by));
        await Eventually.TrueAsync(() => HasAdoptedVoterSet("n4") && _cluster.Operations("n4").Status.Coordinator is not null);
        await _cluster.Members.StopAsync("n4");
        await _cluster.ExecuteAsync("n1", by => new OperatorCommand.RemoveMember("n4", by));
        await RecoverOutOfReachAsync();

        _usesJoin = usesJoin;
        await _cluster.Members.StartAsync("n4");
        await Task.WhenAll(Wiped.Select(_cluster.Members.StartAsync));

        await _cluster.Members.WaitUntilAsync(
            () => Wiped.All(member => _cluster.Operations(member).Failure is not null), () => string.Join('\n', _cluster.Log.Warnings));
        Assert.Null(_cluster.Operations("n4").Status.Coordinator);
    }

    /// <summary>The new voter has stored nothing, and the cluster has no majority without it.</summary>
    [Fact]
    public async Task A_member_that_restarts_while_it_is_added_becomes_a_voter()
    {
        await StartAsync(voters: 1);
        await _cluster.Members.StartAsync("n2");
        await _cluster.Members.WaitForCandidatesAsync(HistoryCluster.Election);

        // A file in place of the next log's folder fails the member before it stores the voter set.
        var obstacle = _cluster.FileOf("n2", "voters-2");
        await File.WriteAllTextAsync(obstacle, "", TestContext.Current.CancellationToken);
        var change = _cluster.ExecuteAsync("n1", by => new OperatorCommand.AddMember("n2", by));
        await Eventually.TrueAsync(() => _cluster.Operations("n2").Failure is not null);
        await _cluster.CrashAsync("n2");
        File.Delete(obstacle);
        Assert.False(HasAdoptedVoterSet("n2"));

        await _cluster.Members.StartAsync("n2");

        await change;
        Assert.True(HasAdoptedVoterSet("n2"));
    }

    private bool HasAdoptedVoterSet(string member) => File.Exists(_cluster.FileOf(member, "voters"));

    private int CountEvents(int id) => _cluster.Log.Warnings.Count(line => line.StartsWith($"{id} ", StringComparison.Ordinal));

    private Task StartAsync(int voters)
    {
        _cluster = new HistoryCluster(voters, options =>
        {
            if (_usesJoin && Wiped.Contains(options.Member))
            {
                _cluster.Members.ConfigureNewMember(options, _cluster.Members.Names);
            }
        });
        return _cluster.StartAsync();
    }

    private async Task RecoverOutOfReachAsync()
    {
        await _cluster.CrashAsync([.. _cluster.Members.Running.Select(member => member.Name)]);
        foreach (var member in Wiped)
        {
            Directory.Delete(_cluster.Members.DataDirectory(member), recursive: true);
        }

        await _cluster.RecoverAsync("n1");
        foreach (var member in _cluster.Members.Names.Skip(1))
        {
            _cluster.Members.Network.Partition("n1", member);
        }
    }

    private async Task AddToSurvivorAsync()
    {
        _cluster.Members.Network.Heal();
        foreach (var member in Wiped)
        {
            await _cluster.ExecuteAsync("n1", by => new OperatorCommand.AddMember(member, by));
        }

        await _cluster.Members.WaitForLeaderAsync(HistoryCluster.Election, afterTerm: 1_000_000);
        Assert.False(_cluster.HasLogged(4024));
    }
}
