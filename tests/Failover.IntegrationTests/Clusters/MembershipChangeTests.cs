using System.Security.Cryptography.X509Certificates;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Failover.IntegrationTests.Clusters;

public sealed class MembershipChangeTests : IAsyncDisposable
{
    private const string Election = "desk";

    private readonly TestCluster _cluster;
    private TestAuthority? _authority;
    private int _commands;

    public MembershipChangeTests() => _cluster = new TestCluster(3, failover => failover.AddElection(Election), Join);

    [Fact]
    public async Task Three_voters_become_five_and_then_one_without_losing_a_leadership()
    {
        await _cluster.StartAsync();
        await _cluster.WaitForCandidatesAsync(Election);
        var leader = await _cluster.WaitForLeaderAsync(Election);
        var lost = leader.Election(Election).Leadership!.Token;

        await AddAsync("n4");
        await AddAsync("n5");
        await SeesAsync("n1", "n2", "n3", "n4", "n5");

        foreach (var name in _cluster.Running.Select(member => member.Name).Where(name => name != leader.Name).ToArray())
        {
            await DoAsync(by => new OperatorCommand.RemoveMember(name, by));
        }

        await SeesAsync(leader.Name);
        Assert.False(lost.IsCancellationRequested);
        Assert.Equal(5, _cluster.Running.Count(member => member.Election(Election).Current.Leader?.Member == leader.Name));
    }

    [LongFact]
    public async Task A_new_member_votes_with_the_certificate_with_which_it_joined()
    {
        _authority = new TestAuthority();
        await _cluster.StartAsync();
        await _cluster.WaitForCandidatesAsync(Election);
        await AddAsync("n4");
        await SeesAsync("n1", "n2", "n3", "n4");
        await _cluster.CrashAsync("n1");
        await DoAsync(by => new OperatorCommand.RemoveMember("n1", by));
        await SeesAsync("n2", "n3", "n4");
    }

    [Fact]
    public async Task An_absent_member_learns_of_the_change_and_all_members_keep_it_after_a_restart()
    {
        await _cluster.StartAsync();
        await _cluster.WaitForCandidatesAsync(Election);
        await _cluster.CrashAsync("n3");
        await AddAsync("n4");
        await _cluster.StartAsync("n3");
        await SeesAsync("n1", "n2", "n3", "n4");

        string[] all = ["n1", "n2", "n3", "n4"];
        await Task.WhenAll(all.Select(_cluster.CrashAsync));
        await Task.WhenAll(all.Select(_cluster.StartAsync));
        await SeesAsync(all);

        // Three of the four voters are needed, including the one that was absent.
        await _cluster.CrashAsync("n1");
        await DoAsync(by => new OperatorCommand.RemoveMember("n1", by));
        await SeesAsync("n2", "n3", "n4");
    }

    [Fact]
    public async Task A_dead_voter_is_replaced_and_returns_as_a_non_voting_member()
    {
        await _cluster.StartAsync();
        await _cluster.WaitForCandidatesAsync(Election);
        await _cluster.StartAsync("n4");
        await _cluster.WaitForCandidatesAsync(Election);
        await AssertRejectedAsync(by => new OperatorCommand.ReplaceMember("n3", "n4", by), "n3 is running");
        await _cluster.CrashAsync("n3");
        await DoAsync(by => new OperatorCommand.ReplaceMember("n3", "n4", by));
        await SeesAsync("n1", "n2", "n4");

        await _cluster.StartAsync("n3");
        await SeesAsync("n1", "n2", "n4");
        await _cluster.WaitForCandidatesAsync(Election);
    }

    [Fact]
    public async Task A_voter_set_without_a_live_majority_is_rejected()
    {
        await _cluster.StartAsync();
        await _cluster.WaitForCandidatesAsync(Election);
        await AssertRejectedAsync(by => new OperatorCommand.AddMember("n4", by), "no member named 'n4' has joined");
        await AssertRejectedAsync(by => new OperatorCommand.RemoveMember("n9", by), "'n9' is not a voter");
        await AssertRejectedAsync(by => new OperatorCommand.AddMember("n1", by), "n1 is already a voter");

        await _cluster.CrashAsync("n3");
        await AssertRejectedAsync(by => new OperatorCommand.RemoveMember("n2", by), "would be n1, n3, and n3 is not connected");
        await SeesAsync("n1", "n2", "n3");
    }

    [Fact]
    public async Task A_member_that_lost_its_data_rejoins_only_when_an_operator_allows_it()
    {
        await _cluster.StartAsync();
        await _cluster.WaitForCandidatesAsync(Election);
        await AddAsync("n4");
        await SeesAsync("n1", "n2", "n3", "n4");
        await _cluster.CrashAsync("n4");
        Directory.Delete(_cluster.DataDirectory("n4"), recursive: true);

        await _cluster.StartAsync("n4");
        var gone = _cluster["n4"];
        await _cluster.WaitUntilAsync(
            () => gone.Host.Services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping.IsCancellationRequested,
            () => "n4 takes part, though it has forgotten for whom it voted");
        await _cluster.StopAsync("n4");

        await File.WriteAllTextAsync(Path.Combine(_cluster.DataDirectory("n4"), "rejoin"), "", TestContext.Current.CancellationToken);
        await _cluster.StartAsync("n4");
        await _cluster.CrashAsync("n3");
        await DoAsync(by => new OperatorCommand.RemoveMember("n3", by));
        await SeesAsync("n1", "n2", "n4");
    }

    [LongFact]
    public async Task A_member_whose_data_is_gone_replaces_itself()
    {
        await _cluster.StartAsync();
        await _cluster.WaitForCandidatesAsync(Election);
        await _cluster.CrashAsync("n3");
        Directory.Delete(_cluster.DataDirectory("n3"), recursive: true);
        await DoAsync(by => new OperatorCommand.ReplaceMember("n3", "n3", by));
        await _cluster.StartAsync("n3");
        await _cluster.WaitForCandidatesAsync(Election);

        // Now the others need its vote.
        await _cluster.CrashAsync("n1");
        await DoAsync(by => new OperatorCommand.RemoveMember("n1", by));
        await SeesAsync("n2", "n3");
    }

    [Fact]
    public async Task An_operator_recovers_the_last_member_as_the_only_voter_and_others_join_it()
    {
        await _cluster.StartAsync();
        await _cluster.WaitForCandidatesAsync(Election);
        var before = (await _cluster.WaitForLeaderAsync(Election)).Election(Election).Leadership!.Term;
        await _cluster.CrashAsync("n1");
        var word = Path.Combine(_cluster.DataDirectory("n1"), "recover");
        await File.WriteAllTextAsync(word, "both other sites burnt down\n", TestContext.Current.CancellationToken);
        await Task.WhenAll(_cluster.CrashAsync("n2"), _cluster.CrashAsync("n3"));
        await _cluster.StartAsync("n1");
        await SeesAsync("n1");
        var leader = await _cluster.WaitForLeaderAsync(Election, before);
        Assert.True(leader.Election(Election).Leadership!.Term > 1_000_000);
        var audit = leader.Operations().ReadAudit(0, 1_000);
        Assert.Equal("both other sites burnt down", Assert.Single(audit, record => record.Verb == "recovered").Reason);
        Assert.False(File.Exists(word));

        // One of the lost voters returns, and must not mix the two histories.
        await AddAsync("n4");
        await _cluster.StartAsync("n2");
        await DoAsync(by => new OperatorCommand.MoveMember("n4", _cluster.Network.AddressOf("n4").ToString()!, by));
        await SeesInAsync(_cluster["n1"], "n1", "n4");
        await _cluster.WaitUntilAsync(() => File.Exists(Path.Combine(_cluster.DataDirectory("n2"), "abandoned")), () => "n2 still serves");
    }

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    /// <summary>Members after the first three use Join.</summary>
    private void Join(FailoverOptions options)
    {
        options.LeaseDuration = TimeSpan.FromSeconds(10); // A busy machine is not what is tested.
        var name = options.Member!;
        if (_authority is { } authority)
        {
            var certificate = authority.Issue($"failover://{options.ClusterId}/{name}");
            options.Tls.UseCertificates(() => certificate, () => new X509Certificate2Collection(authority.Root));
        }

        if (!_cluster.Names.Contains(name))
        {
            _cluster.ConfigureNewMember(options, _cluster.Names);
        }
    }

    private async Task AddAsync(string name)
    {
        await _cluster.StartAsync(name);
        await _cluster.WaitForCandidatesAsync(Election);
        await DoAsync(by => new OperatorCommand.AddMember(name, by));
    }

    private async Task DoAsync(Func<OperatorNote, OperatorCommand> command)
    {
        var result = await ExecuteAsync(command);
        Assert.True(result.Done, result.Message);
    }

    private async Task AssertRejectedAsync(Func<OperatorNote, OperatorCommand> command, string why)
    {
        var result = await ExecuteAsync(command);
        Assert.False(result.Done, result.Message);
        Assert.Contains(why, result.Message, StringComparison.Ordinal);
    }

    private Task<OperatorResult> ExecuteAsync(Func<OperatorNote, OperatorCommand> command) =>
        _cluster.Running.First().ExecuteWithRetryAsync(command(new OperatorNote("ann", "as planned", $"change-{++_commands}", "test")));

    private async Task SeesAsync(params string[] voters)
    {
        foreach (var member in _cluster.Running)
        {
            await SeesInAsync(member, voters);
        }
    }

    private async Task SeesInAsync(TestMember member, params string[] voters)
    {
        var operations = member.Operations();
        await _cluster.WaitUntilAsync(
            () => operations.Status.Members.Where(known => !known.IsJoined).Select(known => known.Name).SequenceEqual(voters),
            () => $"{member.Name} does not see {string.Join(", ", voters)}, but "
                + $"{string.Join(", ", operations.Status.Members.Select(known => $"{known.Name}{(known.IsJoined ? " (joined)" : "")}"))}");
    }
}
