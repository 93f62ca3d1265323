using System.Net;
using Failover.Membership;

namespace Failover.IntegrationTests.Histories;

/// <summary>A data directory that runs at another address than the recorded one never costs the cluster its majority.</summary>
public sealed class MovedSurvivorTests : IAsyncDisposable
{
    private readonly HistoryCluster _cluster;
    private Action<FailoverOptions> _configure = _ => { };

    public MovedSurvivorTests() => _cluster = new HistoryCluster(1, options => _configure(options));

    private string Moved => $"{((IPEndPoint)_cluster.Members.Network.AddressOf("n2")).Address}:7500";

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_recovery_records_the_present_address(bool isThatOfLostVoter)
    {
        await GrowAsync();
        await _cluster.CrashAsync("n1", "n2");
        var address = isThatOfLostVoter ? $"{_cluster.Members.Network.AddressOf("n1")}" : Moved;
        MoveSurvivor(address, isStated: true);

        await _cluster.RecoverAsync("n2");

        await AddVoterAsync(address);
    }

    [Fact]
    public async Task A_recovery_at_an_unknown_address_is_rejected_until_it_is_corrected()
    {
        await GrowAsync();
        await _cluster.CrashAsync("n1", "n2");
        MoveSurvivor(Moved, isStated: false);

        var rejected = await Assert.ThrowsAsync<DataDirectoryException>(() => _cluster.RecoverAsync("n2"));
        Assert.Contains("'failover set-address DIRECTORY n2=HOST:PORT'", rejected.Message, StringComparison.Ordinal);
        var correction = new Dictionary<string, string> { ["n2"] = Moved };
        Assert.Null(AddressCorrection.Apply(_cluster.Members.DataDirectory("n2"), correction, isDryRun: false));
        await _cluster.RecoverAsync("n2");

        await AddVoterAsync(Moved);
    }

    [Fact]
    public async Task A_member_that_cannot_reach_a_voter_at_its_recorded_address_is_not_added()
    {
        await GrowAsync();
        await _cluster.ExecuteAsync("n2", by => new OperatorCommand.RemoveMember("n1", by));
        await _cluster.CrashAsync("n1", "n2");
        MoveSurvivor(Moved, isStated: false);
        await _cluster.Members.StartAsync("n2");
        await _cluster.Members.StartAsync("n3");

        await _cluster.RejectAsync(
            "n2", by => new OperatorCommand.AddMember("n3", by), $"n3 cannot reach n2 at {_cluster.Members.Network.AddressOf("n2")}");
        await _cluster.ExecuteAsync("n2", by => new OperatorCommand.MoveMember("n2", Moved, by));

        await _cluster.CrashAsync("n3");
        await AddVoterAsync(Moved);
    }

    private async Task GrowAsync()
    {
        await _cluster.StartAsync();
        await _cluster.Members.StartAsync("n2");
        await _cluster.ExecuteAsync("n1", by => new OperatorCommand.AddMember("n2", by));
    }

    private void MoveSurvivor(string address, bool isStated) => _configure = options =>
    {
        if (options.Member == "n2")
        {
            (options.ListenAddress, options.ClusterAddress) = (address, isStated ? address : null);
        }
        else
        {
            options.Join.Clear();
            options.Join.Add(address);
        }
    };

    /// <summary>The change is done only when both voters have committed an entry together.</summary>
    private async Task AddVoterAsync(string survivor)
    {
        await _cluster.Members.StartAsync("n3");
        await _cluster.ExecuteAsync("n2", by => new OperatorCommand.AddMember("n3", by));
        Assert.Equal(survivor, _cluster.Operations("n2").Status.Members.Single(member => member.Name == "n2").ClusterAddress);
    }
}
