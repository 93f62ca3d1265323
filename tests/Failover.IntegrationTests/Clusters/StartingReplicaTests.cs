using System.Collections.Concurrent;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Failover.IntegrationTests.Clusters;

/// <summary>With <c>UseHealthChecks</c>, a new process is ineligible until its checks pass, unless an election needs it.</summary>
public sealed class StartingReplicaTests : IDisposable
{
    private const string Orders = "orders";
    private const string NotPassedYet = "its health checks have not passed yet";

    private readonly LogRecorder _logs = new();

    /// <summary>The members whose check fails.</summary>
    private readonly ConcurrentDictionary<string, bool> _cold = new();

    private Func<string, CancellationToken, Task<bool>> _passes;

    public StartingReplicaTests() => _passes = (member, _) => Task.FromResult(!_cold.ContainsKey(member));

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose() => _logs.Dispose();

    [Fact]
    public async Task A_healthy_standby_is_promoted_ahead_of_a_preferred_replica_that_has_never_been_healthy()
    {
        await using var cluster = CreateJoined(failover => failover.AddElection(Orders), Prefer("c"));
        await StartLeaderAndStandbyAsync(cluster);
        await JoinColdAsync(cluster, "c", Orders);
        Assert.Equal(NotPassedYet, cluster["n1"].Operations().Status.Members.Single(member => member.Name == "c").Unfit);

        await cluster.StopAsync("a");

        Assert.Equal("b", (await cluster.WaitForLeaderAsync(Orders, afterTerm: 1)).Name);
        _cold.Clear();
        await WaitForRankAsync(cluster, Orders, "c");
        Assert.Empty(_logs.Warnings);
    }

    [Fact]
    public async Task A_crashed_leader_that_restarts_cold_does_not_close_the_request()
    {
        await using var cluster = CreateJoined(failover => failover.AddElection(Orders, RequireApproval));
        await StartLeaderAndStandbyAsync(cluster);
        var operations = cluster["n1"].Operations();
        await cluster.CrashAsync("a");
        await Eventually.TrueAsync(() => operations.FindElection(Orders)!.Request is not null);
        var number = operations.FindElection(Orders)!.Request!.Number;

        await JoinColdAsync(cluster, "a", Orders);

        var request = operations.FindElection(Orders)!.Request;
        Assert.Equal((number, "b"), (request?.Number, request?.Candidate?.Member));

        // A healthy leader still returns without approval.
        _cold.Clear();
        Assert.Equal("a", (await cluster.WaitForLeaderAsync(Orders, afterTerm: 1)).Name);
    }

    [Fact]
    public async Task A_cold_replica_leads_if_no_other_candidate_is_left()
    {
        await using var cluster = CreateJoined(failover => failover.AddElection(Orders));
        await StartLeaderAndColdStandbyAsync(cluster);

        await cluster.StopAsync("a");

        Assert.Equal("b", (await cluster.WaitForLeaderAsync(Orders, afterTerm: 1)).Name);
        await _logs.WaitForAsync(1306, Orders);
    }

    [Fact]
    public async Task An_approved_drain_moves_what_it_can_and_fails_until_the_only_standby_is_healthy()
    {
        await using var cluster = CreateJoined(
            failover => failover.AddElection(Orders, RequireApproval).AddElection("billing", RequireApproval),
            options => options.Elections["billing"].Candidate = options.Member is "a" or "c");
        await StartLeaderAndStandbyAsync(cluster);
        await cluster.WaitForLeaderAsync("billing");
        await JoinColdAsync(cluster, "c", "billing");
        const string Problem = "no other member can take over billing";

        var previewWithMove = await DrainAsync(cluster, dryRun: true);
        var rejected = await DrainAsync(cluster);
        var previewWithoutMove = await DrainAsync(cluster, dryRun: true);

        Assert.Equal(OperatorOutcome.Conflict, rejected.Outcome);
        Assert.StartsWith($"a is not drained, because {Problem}. See why ", rejected.Message, StringComparison.Ordinal);
        Assert.All([previewWithMove, previewWithoutMove], preview =>
        {
            Assert.Equal(OperatorOutcome.Done, preview.Outcome);
            Assert.EndsWith($"the drain fails while {Problem}", preview.Message, StringComparison.Ordinal);
        });
        Assert.Equal("b", (await cluster.WaitForLeaderAsync(Orders, afterTerm: 1)).Name);

        _cold.Clear();
        await WaitForRankAsync(cluster, "billing", "c");
        Assert.Null(cluster["n1"].Operations().Status.Members.Single(member => member.Name == "a").Drained);
        Assert.True(cluster["a"].Election("billing").IsLeader);
        Assert.Equal("1 handover completed; a is drained", (await DrainAsync(cluster)).Message);
        Assert.Equal("c", (await cluster.WaitForLeaderAsync("billing", afterTerm: 1)).Name);
    }

    [Fact]
    public async Task A_plain_drain_ignores_a_cold_standby_and_a_later_approved_drain_advises_to_undrain()
    {
        await using var cluster = CreateJoined(failover => failover.AddElection(Orders, RequireApproval));
        await StartLeaderAndColdStandbyAsync(cluster);

        var plain = await DrainAsync(cluster, approve: false);
        var approved = await DrainAsync(cluster);

        Assert.Equal((OperatorOutcome.Done, OperatorOutcome.Conflict), (plain.Outcome, approved.Outcome));
        Assert.Matches("^a is drained, but no other member can take over .* Run 'failover undrain a' ", approved.Message);
    }

    [Fact]
    public async Task An_approved_drain_ignores_a_cold_standby_that_will_need_no_approval()
    {
        await using var cluster = CreateJoined(
            failover => failover.AddElection(Orders, RequireApproval),
            options => options.Elections[Orders].Promotion.AutomaticHandover = true);
        await StartLeaderAndColdStandbyAsync(cluster);
        await Eventually.TrueAsync(() => cluster["n1"].Operations().FindElection(Orders)!.Policy.AutomaticHandover);

        Assert.Equal(OperatorOutcome.Done, (await DrainAsync(cluster)).Outcome);

        _cold.Clear();
        Assert.Equal("b", (await cluster.WaitForLeaderAsync(Orders, afterTerm: 1)).Name);
    }

    [Fact]
    public async Task The_planned_vacancy_of_a_paused_election_does_not_make_a_cold_replica_eligible()
    {
        await using var cluster = CreateJoined(failover => failover.AddElection(Orders).AddElection("billing"), Prefer("c"));
        await StartLeaderAndStandbyAsync(cluster);
        await cluster.WaitForLeaderAsync("billing");
        var operations = cluster["n1"].Operations();
        await operations.ExecuteAsync(new OperatorCommand.PauseElection("billing", null, MaintainedCluster.Note("alice")), Token);
        await cluster.StopAsync("a");
        await cluster.WaitForLeaderAsync(Orders, afterTerm: 1);
        await JoinColdAsync(cluster, "c", Orders);
        await cluster.JoinAsync("d");
        await WaitForRankAsync(cluster, Orders, "d");

        await cluster.CrashAsync("b");

        Assert.Equal("d", (await cluster.WaitForLeaderAsync(Orders, afterTerm: 2)).Name);
        Assert.Null(operations.FindElection("billing")!.Leader);
    }

    [Fact]
    public async Task A_cold_replica_stays_ineligible_while_a_custom_policy_decides_a_handover()
    {
        await using var cluster = CreateJoined(AddWithPolicy<WaitsForTwoSuccessors>, Prefer("c"));
        await StartLeaderAndStandbyAsync(cluster);
        await JoinColdAsync(cluster, "c", Orders);

        await cluster.StopAsync("a");
        await Eventually.TrueAsync(() => cluster["c"].Operations().FindElection(Orders) is { Leader: null } or { Term: > 1 });
        await cluster.JoinAsync("d");

        Assert.NotEqual("c", (await cluster.WaitForLeaderAsync(Orders, afterTerm: 1)).Name);
        await WaitUntilExcludedAsync(cluster, Orders, "c");
    }

    [Fact]
    public async Task A_cold_replica_becomes_eligible_if_a_custom_policy_keeps_waiting_after_a_handover()
    {
        // The coordinator keeps its long timeout, so that a busy machine cannot open a request.
        await using var cluster = CreateJoined(
            AddWithPolicy<WaitsForTwoSuccessors>,
            options => options.PolicyTimeout = options.Member == "c" ? TimeSpan.FromMilliseconds(100) : options.PolicyTimeout);
        await StartLeaderAndStandbyAsync(cluster);
        await JoinColdAsync(cluster, "c", Orders);

        await cluster.StopAsync("a");

        await cluster.WaitForLeaderAsync(Orders, afterTerm: 1);
        await WaitForRankAsync(cluster, Orders, "c");
    }

    [Fact]
    public async Task A_cold_replica_becomes_eligible_when_a_custom_policy_opens_a_request_after_a_handover()
    {
        await using var cluster = CreateJoined(AddWithPolicy<RequiresApprovalOfSuccessors>);
        await StartLeaderAndStandbyAsync(cluster);
        await JoinColdAsync(cluster, "c", Orders);

        await cluster.StopAsync("a");

        await WaitForRankAsync(cluster, Orders, "c");
        Assert.NotNull(cluster["n1"].Operations().FindElection(Orders)!.Request);
    }

    [Fact]
    public async Task The_vacancy_of_another_application_does_not_make_a_cold_replica_eligible()
    {
        await using var cluster = CreateJoined(
            failover => failover.AddElection(Orders).AddElection("billing"),
            options => options.Elections["billing"].Candidate = options.Member == "a");
        await StartLeaderAndStandbyAsync(cluster);
        await cluster.WaitForLeaderAsync("billing");
        await cluster.StopAsync("a");
        await cluster.WaitForLeaderAsync(Orders, afterTerm: 1);

        await JoinColdAsync(cluster, "c", Orders);

        Assert.Null(cluster["n1"].Operations().FindElection("billing")!.Leader);
    }

    [Fact]
    public async Task A_cold_replica_receives_partitions_only_once_it_is_healthy()
    {
        await using var cluster = CreateJoined(failover =>
            failover.AddPartitionedLeaderService<Idle>(Orders, 4, election => election.BalanceDelay = TimeSpan.FromMilliseconds(100)));
        await cluster.StartAsync();
        await cluster.JoinAsync("a");
        await cluster.JoinAsync("b");
        await Eventually.TrueAsync(() => cluster["a"].GetPartitions(Orders).Count == 2 && cluster["b"].GetPartitions(Orders).Count == 2);
        await JoinColdAsync(cluster, "c", cluster["a"].GetPartitions(Orders)[0].Election);

        await cluster.StopAsync("a");

        await Eventually.TrueAsync(() => cluster["b"].GetPartitions(Orders).Count == 4);
        _cold.Clear();
        await Eventually.TrueAsync(() => cluster["c"].GetPartitions(Orders).Count == 2);
    }

    [Fact]
    public async Task A_cold_replica_is_a_standby_for_existing_keys_until_it_joins_a_key_that_has_no_other_candidate()
    {
        await using var cluster = CreateJoined(failover => failover.AddElectionGroup("tenants"));
        var existing = new ElectionKey("tenants", "acme").Election;
        await cluster.StartAsync();
        await cluster.JoinAsync("a");
        await cluster["a"].Groups.JoinAsync("tenants", "acme", Token);
        await cluster.WaitForLeaderAsync(existing);
        _cold["b"] = true;
        await cluster.JoinAsync("b");
        await cluster["b"].Groups.JoinAsync("tenants", "acme", Token);
        await WaitUntilExcludedAsync(cluster, existing, "b");

        await cluster["b"].Groups.JoinAsync("tenants", "globex", Token);

        Assert.Equal("b", (await cluster.WaitForKeyAsync("tenants", "globex")).Name);
    }

    [Theory]
    [InlineData(1, false)]
    [InlineData(3, false)]
    [InlineData(1, true)]
    [InlineData(3, true)]
    public async Task A_check_that_passes_only_after_leader_work_allows_a_first_start_and_a_full_restart(int size, bool crashes)
    {
        var work = new LeaderWork();
        _passes = (_, _) => Task.FromResult(work.IsDone);
        await using var cluster = Create(
            size, failover => failover.AddElection(Orders).AddLeaderService<Preparer>(Orders).Services.AddSingleton(work));
        for (var start = 1; start <= 2; start++)
        {
            work.IsDone = false;

            await cluster.StartAsync();

            await Eventually.TrueAsync(() => work.IsDone);
            await cluster.WaitForCandidatesAsync(Orders);
            Assert.Empty(_logs.Of(1300));
            await Task.WhenAll(cluster.Names.Select(name => crashes ? cluster.CrashAsync(name) : cluster.StopAsync(name)));
        }
    }

    /// <summary>The first check lasts until the end of the test, which covers any duration within the grace period.</summary>
    [Fact]
    public async Task A_preferred_member_whose_first_check_is_slow_is_the_first_leader()
    {
        _passes = async (member, cancellationToken) =>
        {
            await Task.Delay(member == "n3" ? Timeout.InfiniteTimeSpan : TimeSpan.Zero, TimeProvider.System, cancellationToken);
            return true;
        };

        // With this policy, the first leader does not depend on whether all members register within half a second.
        await using var cluster = Create(
            3,
            failover => failover.AddPromotionPolicy<WaitsForThree>("three")
                .AddElection(Orders, election => election.Promotion.Policy = "three"),
            Prefer("n3"));

        await cluster.StartAsync();

        var leader = await cluster.WaitForLeaderAsync(Orders);
        Assert.Equal(("n3", 1), (leader.Name, leader.Election(Orders).Leadership?.Term));
    }

    [IdleFact]
    public async Task A_preferred_member_whose_first_check_takes_two_seconds_is_the_first_leader_under_the_default_policy()
    {
        _passes = async (member, cancellationToken) =>
        {
            await Task.Delay(TimeSpan.FromSeconds(member == "n3" ? 2 : 0), TimeProvider.System, cancellationToken);
            return true;
        };
        await using var cluster = Create(3, failover => failover.AddElection(Orders), Prefer("n3"));

        await cluster.StartAsync();

        Assert.Equal("n3", (await cluster.WaitForLeaderAsync(Orders)).Name);
    }

    [Fact]
    public async Task A_leader_that_never_becomes_healthy_steps_down_after_the_grace_period()
    {
        _cold["n1"] = true;
        await using var cluster = Create(
            1, failover => failover.AddElection(Orders), options => options.UnhealthyGracePeriod = TimeSpan.FromSeconds(2));

        await cluster.StartAsync();

        await _logs.WaitForAsync(1301, "cache: cold");
        var operations = cluster["n1"].Operations();
        await Eventually.TrueAsync(() => operations.FindElection(Orders) is { Leader: null, WhyVacant: { } why }
            && why.Contains("cache: cold", StringComparison.Ordinal));
    }

    private static Action<FailoverOptions> Prefer(string member) =>
        options => options.Elections[Orders].Priority = options.Member == member ? 10 : 0;

    private static void RequireApproval(ElectionOptions election) => election.Promotion.Policy = PromotionPolicy.OperatorApprovedName;

    private static void AddWithPolicy<TPolicy>(IFailoverBuilder failover)
        where TPolicy : class, IPromotionPolicy =>
        failover.AddPromotionPolicy<TPolicy>("custom").AddElection(Orders, election => election.Promotion.Policy = "custom");

    private static Task<DrainResult> DrainAsync(TestCluster cluster, bool approve = true, bool dryRun = false)
    {
        var command = new OperatorCommand.DrainMember("a", MaintainedCluster.Note("alice")) { DryRun = dryRun };
        return cluster["n1"].Operations().DrainAsync(command, approve, Token);
    }

    private static async Task StartLeaderAndStandbyAsync(TestCluster cluster)
    {
        await cluster.StartAsync();
        await cluster.JoinAsync("a");
        await cluster.WaitForLeaderAsync(Orders);
        await cluster.JoinAsync("b");
        await WaitForRankAsync(cluster, Orders, "b");
    }

    private static Task WaitForRankAsync(TestCluster cluster, string election, string member) => Eventually.TrueAsync(
        $"{member} is not eligible", async () => await FindCandidateAsync(cluster, election, member) is { Rank: not null });

    /// <summary>The coordinator gives this reason only if the member is registered, connected and otherwise eligible.</summary>
    private static async Task WaitUntilExcludedAsync(TestCluster cluster, string election, string member)
    {
        CandidateReport? candidate = null;
        await Eventually.TrueAsync($"{member} has not registered", async () =>
        {
            candidate = await FindCandidateAsync(cluster, election, member);
            return candidate is { Rank: not null } or { CanForce: true };
        });
        Assert.Equal($"it is unhealthy: {NotPassedYet}", candidate!.Excluded);
    }

    private static async Task<CandidateReport?> FindCandidateAsync(TestCluster cluster, string election, string member)
    {
        var explanation = await cluster["n1"].Operations().ExplainAsync(election, Token);
        return explanation?.Candidates.FirstOrDefault(candidate => candidate.Member == member);
    }

    private async Task StartLeaderAndColdStandbyAsync(TestCluster cluster)
    {
        await cluster.StartAsync();
        await cluster.JoinAsync("a");
        await cluster.WaitForLeaderAsync(Orders);
        await JoinColdAsync(cluster, "b", Orders);
    }

    private async Task JoinColdAsync(TestCluster cluster, string member, string election)
    {
        _cold[member] = true;
        await cluster.JoinAsync(member);
        await WaitUntilExcludedAsync(cluster, election, member);
    }

    /// <summary>The voter n1 is not a candidate, so the replicas are non-voting members.</summary>
    private TestCluster CreateJoined(Action<IFailoverBuilder> configure, Action<FailoverOptions>? adjust = null) =>
        Create(1, configure, options =>
        {
            options.Candidate = options.Member != "n1";
            adjust?.Invoke(options);
        });

    private TestCluster Create(int size, Action<IFailoverBuilder> configure, Action<FailoverOptions>? adjust = null) => new(
        size,
        failover =>
        {
            configure(failover.UseHealthChecks());

            // The health check service logs every failed check as an error.
            failover.Services.AddLogging(logging => logging.AddProvider(_logs).AddFilter("Microsoft", LogLevel.None));
            failover.Services.AddHealthChecks().AddTypeActivatedCheck<Check>("cache", _passes);
        },
        options =>
        {
            TolerantTimings.Apply(options);
            options.WarmUp = false;
            options.HealthCheckInterval = TimeSpan.FromMilliseconds(50);
            options.UnhealthyGracePeriod = TimeSpan.FromMinutes(10);
            adjust?.Invoke(options);
        });

    private sealed class Check(IOptions<FailoverOptions> options, Func<string, CancellationToken, Task<bool>> passes) : IHealthCheck
    {
        public async Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default) =>
            await passes(options.Value.Member!, cancellationToken) ? HealthCheckResult.Healthy() : HealthCheckResult.Unhealthy("cold");
    }

    private sealed class LeaderWork
    {
        public bool IsDone
        {
            get => Volatile.Read(ref field);
            set => Volatile.Write(ref field, value);
        }
    }

    private sealed class Preparer(LeaderWork work) : LeaderService
    {
        protected internal override Task ExecuteAsync(Leadership leadership, CancellationToken lost)
        {
            work.IsDone = true;
            return Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost);
        }
    }

    private sealed class Idle : LeaderService
    {
        protected internal override Task ExecuteAsync(Leadership leadership, CancellationToken lost) =>
            Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost);
    }

    /// <summary>Keeps a handover vacant without a request, so that a starting replica has time to react to the vacancy.</summary>
    private sealed class WaitsForTwoSuccessors : IPromotionPolicy
    {
        public ValueTask<PromotionVerdict> DecideAsync(PromotionContext context, CancellationToken cancellationToken)
        {
            var successors = context.Evidence.Candidates.Count(candidate => candidate is { Rank: not null, Member: not "a" });
            return ValueTask.FromResult(
                context.Term == 0 || successors >= 2 ? PromotionVerdict.Promote() : PromotionVerdict.Wait("a member is missing"));
        }
    }

    private sealed class RequiresApprovalOfSuccessors : IPromotionPolicy
    {
        public ValueTask<PromotionVerdict> DecideAsync(PromotionContext context, CancellationToken cancellationToken) =>
            ValueTask.FromResult(context.Term == 0 ? PromotionVerdict.Promote() : PromotionVerdict.RequireApproval("the leader changes"));
    }

    private sealed class WaitsForThree : IPromotionPolicy
    {
        public ValueTask<PromotionVerdict> DecideAsync(PromotionContext context, CancellationToken cancellationToken) =>
            ValueTask.FromResult(context.Evidence.Candidates.Count(candidate => candidate.Rank is not null) == 3
                ? PromotionVerdict.Promote()
                : PromotionVerdict.Wait("a member is missing"));
    }
}
