using Failover.Storage;
using static Failover.IntegrationTests.Histories.HistoryCluster;

namespace Failover.IntegrationTests.Histories;

/// <summary>A cluster has grown from n1, whose settings list only itself. With an empty data directory, n1 bootstraps again.</summary>
public sealed class SecondClusterTests : IAsyncDisposable
{
    private const int UnrelatedHistory = 4030;
    private const int BootstrappedByMistake = 4031;

    private static readonly string[] Others = ["n2", "n3"];

    private readonly HistoryCluster _cluster;
    private bool _usesJoin;
    private Action<FailoverOptions>? _changeAddress;

    public SecondClusterTests() => _cluster = new HistoryCluster(1, options =>
    {
        if (_usesJoin && options.Member == "n1")
        {
            _cluster!.Members.ConfigureNewMember(options, Others);
        }

        _changeAddress?.Invoke(options);
    });

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    [Fact]
    public async Task A_replaced_voter_stops_leading_and_rejoins()
    {
        await GrowAsync();
        await LoseDiskAsync();
        await ReplaceAsync();

        var mistaken = await BootstrapAloneAsync();

        await HasRejoinedAsync();
        Assert.False(mistaken.IsHeld);
        Assert.True(_cluster.HasLogged(BootstrappedByMistake));
        await AssertVotesAsync();
    }

    [Fact]
    public async Task A_voter_that_was_not_replaced_fails_until_an_operator_follows_the_error()
    {
        await GrowAsync();
        await LoseDiskAsync();

        var mistaken = await BootstrapAloneAsync();

        await FailsAsync();
        Assert.False(mistaken.IsHeld);

        // The finding is stored, so a restart needs no peer to fail.
        await _cluster.CrashAsync("n1");
        Isolate();
        await AssertDoesNotStartAsync();
        _cluster.Members.Network.Heal();

        // A service manager restarts the member between the steps of the fix.
        _usesJoin = true;
        await AssertDoesNotStartAsync();
        await ReplaceAsync();
        await AssertDoesNotStartAsync();
        Directory.Move(_cluster.Members.DataDirectory("n1"), _cluster.Members.DataDirectory("n1.old"));
        await _cluster.Members.StartAsync("n1");
        await HasRejoinedAsync();
        await AssertVotesAsync();
    }

    [Fact]
    public async Task A_replacement_counts_only_until_the_voter_has_returned()
    {
        await GrowAsync();
        await LoseDiskAsync();
        await ReplaceAsync();
        await BootstrapAloneAsync();
        await Eventually.TrueAsync(() => Others.All(HasEpochOfReplacement));
        await LoseDiskAsync();

        await BootstrapAloneAsync();

        await FailsAsync();
        await _cluster.CrashAsync("n1");
        await AssertDoesNotStartAsync();

        bool HasEpochOfReplacement(string member) =>
            _cluster.FileOf(member, Path.Combine("voters-4", "peers")) is var file && File.Exists(file)
            && CheckedFile.Read(file, ConsensusJson.Default.DictionaryStringStorageEpoch)?.ContainsKey("n1") == true;
    }

    [Fact]
    public async Task A_voter_that_was_restarted_alone_on_purpose_keeps_its_log_when_its_former_peers_return()
    {
        await GrowAsync();
        await _cluster.CrashAsync(Others);
        await LoseDiskAsync();
        await _cluster.Members.StartAsync("n1");
        var term = await _cluster.LeadsAsync("n1");

        await Task.WhenAll(Others.Select(_cluster.Members.StartAsync));
        await FailsAsync();
        await _cluster.CrashAsync(["n1", .. Others]);
        await AssertDoesNotStartAsync();

        // The error's other fix continues the stored cluster, whose terms would otherwise restart.
        await File.WriteAllTextAsync(_cluster.FileOf("n1", "rejoin"), "", TestContext.Current.CancellationToken);
        await _cluster.Members.StartAsync("n1");
        await _cluster.LeadsAsync("n1", afterTerm: term);
        await _cluster.Members.StartAsync("n4");
        await _cluster.ExecuteAsync("n1", by => new OperatorCommand.AddMember("n4", by));
        await Eventually.TrueAsync(() => !File.Exists(_cluster.FileOf("n1", Path.Combine("voters-2", "rejoin"))));
        await _cluster.CrashAsync("n1");
        await _cluster.Members.StartAsync("n1");
        await _cluster.ExecuteAsync("n1", by => new OperatorCommand.RemoveMember("n4", by));
    }

    [Fact]
    public async Task A_rejoin_file_does_not_let_a_second_cluster_restart()
    {
        await GrowAsync();
        await LoseDiskAsync();
        Directory.CreateDirectory(_cluster.Members.DataDirectory("n1"));
        await File.WriteAllTextAsync(_cluster.FileOf("n1", "rejoin"), "", TestContext.Current.CancellationToken);

        await BootstrapAloneAsync();

        await FailsAsync();
        await _cluster.CrashAsync("n1");
        await AssertDoesNotStartAsync();
    }

    /// <summary>Without a majority, n2 cannot end the session that n1 had when both crashed.</summary>
    [Fact]
    public async Task A_former_peer_that_lists_the_voter_with_a_session_does_not_stop_it()
    {
        await GrowAsync();
        await _cluster.CrashAsync(Others);
        await LoseDiskAsync();
        await _cluster.Members.StartAsync("n1");
        await _cluster.LeadsAsync("n1");

        await _cluster.Members.StartAsync("n2");

        await AssertIgnoresOtherClusterAsync();
    }

    [Fact]
    public async Task An_unrelated_cluster_does_not_stop_a_recovered_voter()
    {
        await GrowAsync();
        await LoseDiskAsync();
        Isolate();
        await _cluster.Members.StartAsync("n1");
        await _cluster.LeadsAsync("n1");
        await _cluster.CrashAsync("n1");
        await _cluster.RecoverAsync("n1");
        await _cluster.Members.WaitUntilAsync(
            () => Others.All(member => !_cluster.Operations(member).Status.Members.Any(each => each is { Name: "n1", Session: not null })),
            () => "n1 still has a session in the other cluster");

        _cluster.Members.Network.Heal();

        await AssertIgnoresOtherClusterAsync();
    }

    /// <summary>A new cluster reuses the name of n1 and the address of n3, at which n2 finds it.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_voter_of_the_same_name_is_not_stopped_unless_the_recorded_address_leads_to_it(bool leadsToOtherProcess)
    {
        var network = _cluster.Members.Network;
        await GrowAsync();
        await LoseDiskAsync();
        if (leadsToOtherProcess)
        {
            _changeAddress = options =>
            {
                options.Join.Clear();
                _cluster.Members.ConfigureNewMember(options, Others);
                options.ListenAddress = network.AddressOf("n1").ToString();
            };
            await _cluster.Members.StartAsync("n4");
            await _cluster.Members.WaitUntilAsync(() => _cluster.Operations("n4").Status.HasSession, () => "n4 has not joined");
        }

        await _cluster.Members.WaitUntilAsync(
            () => _cluster.Operations("n2").Status.Members.Any(member => member is { Name: "n1", Session: null }),
            () => "n1 still has a session in the other cluster");
        await _cluster.CrashAsync("n3");

        _changeAddress = options => options.Members["n1"] = network.AddressOf("n3").ToString()!;

        // Until its first commit, n1 has no history that distinguishes it from the voter that n2 is looking for.
        network.Pause("n2");
        network.Pause("n4");
        await _cluster.Members.StartAsync("n1");
        await _cluster.LeadsAsync("n1");
        network.Resume("n2");
        network.Resume("n4");

        await AssertIgnoresOtherClusterAsync();
    }

    private async Task GrowAsync()
    {
        await _cluster.StartAsync();
        foreach (var member in Others)
        {
            await _cluster.Members.StartAsync(member);
            await _cluster.ExecuteAsync("n1", by => new OperatorCommand.AddMember(member, by));
        }

        await _cluster.Members.WaitUntilAsync(
            () => _cluster.Members.Running.All(member => Directory.Exists(_cluster.FileOf(member.Name, "voters-3"))), () => "a voter lags");
    }

    private async Task LoseDiskAsync()
    {
        await _cluster.CrashAsync("n1");
        Directory.Delete(_cluster.Members.DataDirectory("n1"), recursive: true);
    }

    private Task ReplaceAsync() => _cluster.ExecuteAsync("n2", by => new OperatorCommand.ReplaceMember("n1", "n1", by));

    private void Isolate()
    {
        foreach (var member in Others)
        {
            _cluster.Members.Network.Partition("n1", member);
        }
    }

    private async Task<Leadership> BootstrapAloneAsync()
    {
        Isolate();
        await _cluster.Members.StartAsync("n1");
        var leadership = await _cluster.Members["n1"].Election(Election).WaitForLeadershipAsync(TestContext.Current.CancellationToken);
        _cluster.Members.Network.Heal();
        return leadership;
    }

    private Task HasRejoinedAsync() => _cluster.Members.WaitUntilAsync(
        () => _cluster.Operations("n1").Status is { HasSession: true, Members.Count: 3 }, () => "n1 has not rejoined");

    private async Task FailsAsync()
    {
        await _cluster.Members.WaitUntilAsync(
            () => _cluster.Operations("n1").Failure is not null, () => $"n1 still runs:\n{string.Join('\n', _cluster.Log.Warnings)}");
        Assert.Contains("holds a second cluster", _cluster.Operations("n1").Failure, StringComparison.Ordinal);
    }

    private async Task AssertDoesNotStartAsync()
    {
        var error = await Assert.ThrowsAsync<DataDirectoryException>(() => _cluster.Members.StartAsync("n1"));
        Assert.Contains("'failover members replace n1 n1 ", error.Message, StringComparison.Ordinal);
        Assert.Contains(_cluster.FileOf("n1", "rejoin"), error.Message, StringComparison.Ordinal);
        Assert.True(Directory.Exists(_cluster.FileOf("n1", "raft")));
        Assert.False(File.Exists(_cluster.FileOf("n1", "voters")));
    }

    /// <summary>Without n3, a change needs the vote of n1.</summary>
    private async Task AssertVotesAsync()
    {
        await _cluster.CrashAsync("n3");
        await _cluster.ExecuteAsync("n1", by => new OperatorCommand.RemoveMember("n3", by));
    }

    private async Task AssertIgnoresOtherClusterAsync()
    {
        await _cluster.LogsAsync(UnrelatedHistory);
        await _cluster.LeadsAsync("n1");
        Assert.Null(_cluster.Operations("n1").Failure);
        Assert.Single(_cluster.Operations("n1").Status.Members);
    }
}
