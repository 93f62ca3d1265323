using System.Net;

namespace Failover.IntegrationTests.Histories;

/// <summary>A removed voter restarts as a non-voting member, whatever has happened to the cluster since.</summary>
public sealed class RemovedVoterTests : IAsyncDisposable
{
    private readonly HistoryCluster _cluster;
    private Action<FailoverOptions> _configure = _ => { };

    public RemovedVoterTests() => _cluster = new HistoryCluster(3, options =>
    {
        options.Witness = options.Member != "n3";
        _configure(options);
    });

    private string Record => _cluster.FileOf("n3", "removed");

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    /// <param name="isRecorded">False for the directory of an earlier release, in which only the log has the removal.</param>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task It_follows_a_recovered_cluster_and_can_vote_there_again(bool isRecorded)
    {
        await RemoveAndCrashAsync();
        if (!isRecorded)
        {
            File.Delete(Record);
        }

        await _cluster.RecoverAsync("n1");
        await _cluster.Members.StartAsync("n3");
        var term = await _cluster.LeadsAsync("n3", afterTerm: 1_000_000);
        term = await RestartAsync(term);

        await _cluster.ExecuteAsync("n1", by => new OperatorCommand.AddMember("n3", by));

        // Needs its vote.
        await RestartAsync(term);
        Assert.False(_cluster.HasLogged(4024));
        Assert.False(File.Exists(Record));
    }

    [Fact]
    public async Task It_finds_a_cluster_that_has_moved_through_Join()
    {
        await RemoveAndCrashAsync();
        var moved = $"{((IPEndPoint)_cluster.Members.Network.AddressOf("n1")).Address}:7500";
        _configure = options => options.Members["n1"] = moved;
        await _cluster.RecoverAsync("n1");
        _configure = options =>
        {
            _cluster.Members.ConfigureNewMember(options);
            options.Join.Add(moved);
        };

        await _cluster.Members.StartAsync("n3");

        await _cluster.LeadsAsync("n3", afterTerm: 1_000_000);
    }

    private async Task<long> RestartAsync(long term)
    {
        await _cluster.CrashAsync("n3");
        await _cluster.Members.StartAsync("n3");
        return await _cluster.LeadsAsync("n3", term);
    }

    private async Task RemoveAndCrashAsync()
    {
        await _cluster.StartAsync();
        await _cluster.ExecuteAsync("n1", by => new OperatorCommand.RemoveMember("n3", by));
        await _cluster.Members.WaitUntilAsync(() => File.Exists(Record), () => "n3 has not recorded its removal");
        await _cluster.CrashAsync("n1", "n2", "n3");
    }
}
