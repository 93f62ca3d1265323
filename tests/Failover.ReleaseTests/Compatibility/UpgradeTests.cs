using Failover.Audit;
using Failover.Operations;
using static Failover.ReleaseTests.Compatibility.Releases;

namespace Failover.ReleaseTests.Compatibility;

/// <summary>
/// Upgrades a cluster from an earlier release to the current code and downgrades it again: all members at once, or one by one if the
/// releases are compatible.
/// </summary>
public sealed class UpgradeTests
{
    internal static readonly string CurrentBuild = Path.Combine(AppContext.BaseDirectory, "Failover.CompatibilityTests.Member.dll");

    private static readonly OperatorNote Note = new("test", "members of two releases", "replaced by the member");

    // Exceeds the members' snapshot interval, so that each release opens a snapshot that the other wrote.
    private const int EntriesForSnapshot = 100;

    [LongTheory]
    [ExtraBuilds]
    [InlineData(V0_1_8f1816d)]
    [InlineData(V0_1_79e273c)]
    public async Task All_members_are_upgraded_and_downgraded_at_once(string release)
    {
        Requires.Unix("earlier releases, whose lease clock can fail on Windows");
        var released = await ReleasedBuilds.BuildMemberAsync(release);
        await using var cluster = new MixedCluster();
        foreach (var program in new[] { released, CurrentBuild, released })
        {
            foreach (var member in MixedCluster.InitialVoters)
            {
                cluster.Start(member, program);
            }

            await cluster.SendAsync("n1", $"load {EntriesForSnapshot}");
            foreach (var member in MixedCluster.InitialVoters)
            {
                await ExerciseAsync(cluster, member);
            }

            // One member crashes, and the others stop gracefully.
            await Task.WhenAll(MixedCluster.InitialVoters.Select(member => cluster.EndAsync(member, crash: member == "n2")));
        }

        foreach (var member in MixedCluster.InitialVoters)
        {
            cluster.Start(member, CurrentBuild);
        }

        AssertOneLeader(cluster.HeldTimes);
        AssertSameTrail(await cluster.ReadAuditAsync());
    }

    [Fact]
    public Task Voters_and_a_non_voting_member_are_upgraded_and_downgraded_one_by_one() => RollAsync(Latest, usesFormat3: false);

    [CiTheory]
    [ExtraBuilds]
    [InlineData(V0_1_f416d8c, false)]
    [InlineData(V1_0, true)]
    public Task Members_with_an_older_data_format_are_upgraded_and_downgraded_one_by_one(string release, bool usesFormat3) =>
        RollAsync(release, usesFormat3);

    [LongTheory]
    [ExtraBuilds]
    [InlineData(V1_1_Preview, true)]
    [InlineData(V1_1, false)]
    [InlineData(V1_2, false)]
    [InlineData(V1_3, false)]
    [InlineData(V1_4, false)]
    [InlineData(V1_5, false)]
    [InlineData(V1_6, false)]
    [InlineData(V1_7, false)]
    [InlineData(V1_8, false)]
    [InlineData(V1_9, false)]
    [InlineData(V1_10, false)]
    [InlineData(V1_11_0, false)]
    public Task Members_of_an_older_release_are_upgraded_and_downgraded_one_by_one(string release, bool usesFormat3) =>
        RollAsync(release, usesFormat3);

    [Fact]
    public Task The_voters_are_changed_while_two_releases_run_and_the_cluster_is_downgraded_afterwards() => ChangeVotersAsync(Latest);

    [LongFact]
    public Task The_voters_are_changed_alongside_an_earlier_release() => ChangeVotersAsync(V0_1_f416d8c);

    [CiFact]
    [ExtraBuilds]
    public async Task A_voter_that_the_latest_release_removed_is_upgraded_after_a_recovery()
    {
        Requires.Unix("earlier releases, whose lease clock can fail on Windows");
        var released = await ReleasedBuilds.BuildMemberAsync(Latest);
        await using var cluster = new MixedCluster();
        foreach (var member in MixedCluster.InitialVoters)
        {
            cluster.Start(member, released);
        }

        await cluster.ExecuteAsync("n3", new OperatorCommand.RemoveMember("n3", Note));
        await Task.WhenAll(cluster.EndAsync("n1", crash: true), cluster.EndAsync("n2", crash: true));
        cluster.RequestRecovery("n1");
        cluster.Start("n1", CurrentBuild);
        await cluster.WaitForLogAsync("n3", "The cluster was recovered;");
        await RestartAsync(cluster, "n3", CurrentBuild);

        // The release opens the recovered directory, and makes the current member a voter again.
        await RestartAsync(cluster, "n1", released);
        await cluster.ExecuteAsync("n1", new OperatorCommand.AddMember("n3", Note));
        await RestartAsync(cluster, "n3", released);

        AssertOneLeader(cluster.HeldTimes);
    }

    [CiFact]
    [ExtraBuilds]
    public async Task A_join_waits_for_the_rolling_upgrade_and_then_excludes_a_release_without_groups()
    {
        var released = await ReleasedBuilds.BuildMemberAsync(V1_0);
        await using var cluster = new MixedCluster();
        foreach (var member in MixedCluster.InitialVoters)
        {
            cluster.Start(member, released);
        }

        cluster.Start("worker", CurrentBuild, "--Tenant=acme");
        await cluster.WaitForLogAsync("worker", "does not support data format 4");
        foreach (var member in MixedCluster.InitialVoters)
        {
            await cluster.EndAsync(member, crash: true);
            cluster.Start(member, CurrentBuild);
            await cluster.SendAsync(member, "lead orders");
        }

        await cluster.SendAsync("worker", "lead tenant~acme");
        cluster.Start("reporter", released);
        await cluster.WaitForLogAsync("reporter", "version 4");
    }

    [LongTheory]
    [ExtraBuilds]
    [InlineData(V0_1_8f1816d)]
    [InlineData(V0_1_79e273c)]
    public async Task Incompatible_members_log_the_reason(string release)
    {
        var released = await ReleasedBuilds.BuildMemberAsync(release);
        await using var cluster = new MixedCluster();
        cluster.Start("n1", released);
        cluster.Start("n2", CurrentBuild);
        await cluster.WaitForLogAsync("n1", "protocol version");
        await cluster.WaitForLogAsync("n2", "docs/operations/upgrading.md");
    }

    private static async Task RollAsync(string release, bool usesFormat3)
    {
        Requires.Unix("earlier releases, whose lease clock can fail on Windows");
        var released = await ReleasedBuilds.BuildMemberAsync(release);
        await using var cluster = new MixedCluster();

        // The non-voting member goes first both times, so each of its releases runs against voters of the other.
        string[] members = ["worker", .. MixedCluster.InitialVoters];
        foreach (var member in members)
        {
            cluster.Start(member, released);
        }

        foreach (var program in new[] { CurrentBuild, released })
        {
            // Each release removes an election and takes a snapshot, which the other one then opens.
            if (usesFormat3)
            {
                await RemoveElectionAsync(cluster, program);
            }

            await cluster.SendAsync("worker", $"load {EntriesForSnapshot}");
            foreach (var member in members)
            {
                await RestartAsync(cluster, member, program);
            }
        }

        await ExerciseAsync(cluster, "worker");
        var trails = await cluster.ReadAuditAsync();
        AssertOneLeader(cluster.HeldTimes);
        AssertSameTrail(trails);
        Assert.Equal(usesFormat3 ? 1 : 0, trails["n1"].Count(record => record.Verb == "format-raised"));
    }

    /// <summary>Creates an election through a temporary member, and removes it again.</summary>
    private static async Task RemoveElectionAsync(MixedCluster cluster, string program)
    {
        cluster.Start("reporter", program, "--ExtraElection=reports");
        await cluster.SendAsync("reporter", "lead reports");
        await cluster.EndAsync("reporter", crash: false);
        await cluster.ExecuteAsync("worker", new OperatorCommand.RemoveElection("reports", Note));
    }

    private static async Task ChangeVotersAsync(string release)
    {
        Requires.Unix("earlier releases, whose lease clock can fail on Windows");
        var released = await ReleasedBuilds.BuildMemberAsync(release);
        await using var cluster = new MixedCluster();
        foreach (var member in MixedCluster.InitialVoters)
        {
            cluster.Start(member, released);
        }

        // A coordinator of the release adds a current member.
        cluster.Start("n4", CurrentBuild);
        await ExerciseAsync(cluster, "n4");
        await cluster.ExecuteAsync("n1", new OperatorCommand.AddMember("n4", Note));
        foreach (var member in MixedCluster.InitialVoters)
        {
            await RestartAsync(cluster, member, CurrentBuild);
        }

        // A current coordinator adds a member of the release.
        cluster.Start("n5", released);
        await ExerciseAsync(cluster, "n5");
        await cluster.EndAsync("n3", crash: false);
        await cluster.ExecuteAsync("n1", new OperatorCommand.ReplaceMember("n3", "n5", Note));

        // With voters of both releases.
        await cluster.ExecuteAsync("n5", new OperatorCommand.RemoveMember("n1", Note));
        await cluster.EndAsync("n1", crash: false);
        await cluster.SendAsync("n4", $"load {EntriesForSnapshot}");
        await RestartAsync(cluster, "n2", released);
        await RestartAsync(cluster, "n4", released);

        AssertOneLeader(cluster.HeldTimes);
        AssertSameTrail(await cluster.ReadAuditAsync());
    }

    /// <summary>n2 crashes; the others stop gracefully.</summary>
    private static async Task RestartAsync(MixedCluster cluster, string member, string program)
    {
        await cluster.EndAsync(member, crash: member == "n2");
        cluster.Start(member, program);
        await ExerciseAsync(cluster, member);
    }

    /// <summary>Makes the member lead under both promotion policies, and write to the log.</summary>
    private static async Task ExerciseAsync(MixedCluster cluster, string member)
    {
        await cluster.SendAsync(member, "lead orders");
        await cluster.SendAsync(member, "lead stock");
        await cluster.SendAsync(member, "load 10");
    }

    internal static void AssertOneLeader(IEnumerable<HeldTime> times)
    {
        var elections = times.GroupBy(time => time.Election).ToArray();
        Assert.True(
            elections.Any(election => election.DistinctBy(time => time.Term).Count() >= 2), "There was no change of leader to check.");
        foreach (var election in elections)
        {
            var ended = 0L;
            foreach (var term in election.GroupBy(time => time.Term).OrderBy(term => term.Key))
            {
                Assert.Single(term.Select(time => time.Member).Distinct());
                Assert.True(
                    term.Min(time => time.After) > ended, $"{election.Key}: term {term.Key} began while the previous term was still held");
                ended = term.Max(time => time.Before);
            }
        }
    }

    internal static void AssertSameTrail(IReadOnlyDictionary<string, IReadOnlyList<AuditRecord>> trails)
    {
        var hashes = new Dictionary<long, string>();
        foreach (var (member, trail) in trails)
        {
            Assert.True(
                AuditChain.FirstBroken(trail) is not { } broken, $"{member}: record {AuditChain.FirstBroken(trail)} breaks the hash chain");
            Assert.All(trail, record => Assert.Equal(hashes.TryAdd(record.Number, record.Hash) ? record.Hash : hashes[record.Number], record.Hash));
        }
    }
}
