using System.Collections.Concurrent;
using System.Text.Json;
using Failover.Audit;
using Failover.Serialization;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.AspNetCore.Tests.Clusters;

/// <summary>Maintenance and recovery of many elections under operator approval, on a real cluster.</summary>
public sealed class ManyElectionsClusterTests
{
    private const string Bob = "name=bob;role=operators";

    private static readonly object Everything = new { name = new[] { "*" } };
    private static readonly object Approval = new { reason = "kernel", approve = true };

    private readonly ConcurrentDictionary<long, AuditRecord> _audit = [];

    private static CancellationToken Cancelled => TestContext.Current.CancellationToken;

    [CiFact]
    public async Task Two_operators_drain_a_member_that_leads_400_elections_and_balance_them_again()
    {
        await using var cluster = await StartAsync(elections: 400, approvals: 2);

        var preview = await DrainAsync(cluster, "n2", new { reason = "kernel", approve = true, dryRun = true }, Bob);
        Assert.Equal((400, 2, true), (preview.Moves.Count, preview.ApprovalsNeeded, preview.IsAwaitingApproval));

        // Neither a dry run nor the same operator on another member counts as the second approval.
        foreach (var member in new[] { "n2", "n3" })
        {
            await CatchUpAsync(cluster);
            var first = await DrainAsync(cluster, member, Approval);
            Assert.Equal(("alice", true), (Assert.Single(first.ApprovedBy), first.IsAwaitingApproval));
            Assert.Equal(("n1 400", false), (Loads(cluster), IsDrained(cluster)));
        }

        await CatchUpAsync(cluster);
        var last = await DrainAsync(cluster, "n1", Approval, Bob, key: "drain");
        Assert.Equal(["alice", "bob"], last.ApprovedBy);
        Assert.Equal(("n2 200, n3 200", true), (Loads(cluster), IsDrained(cluster)));
        await WaitForSinkAsync(cluster);
        var approvers = _audit.Values.Where(record => record.Verb == "request-approved").ToLookup(record => record.Election);
        Assert.Equal(400, approvers.Count);
        Assert.All(approvers, records => Assert.Equal(["alice", "bob"], records.Select(record => record.Actor).Distinct().Order()));

        Assert.Equal(200, (await cluster.PostAsync("n1", "members/n1/undrain", new { })).Status);
        await cluster.Members.WaitUntilAsync(
            () => Operations(cluster).Status.Elections.All(election => election.Quarantined.Count == 0), () => "n1 is quarantined");
        Assert.Empty((await BalanceAsync(cluster, new { })).Moves);
        Assert.True((await BalanceAsync(cluster, Approval, Bob)).IsAwaitingApproval);
        Assert.Equal("n2 200, n3 200", Loads(cluster));
        var balanced = await BalanceAsync(cluster, Approval);
        Assert.Equal(133, balanced.Moves.Count(move => move is { To: "n1", Outcome: OperatorOutcome.Done }));
        Assert.StartsWith("n1 133,", Loads(cluster), StringComparison.Ordinal);

        // A late retry of the drain returns its result and moves nothing.
        Assert.Equal(200, (await cluster.PostAsync("n1", "members/n1/drain", Approval, "drain", Bob)).Status);
        Assert.Equal((true, false), (Loads(cluster).StartsWith("n1 133,", StringComparison.Ordinal), IsDrained(cluster)));
    }

    [Fact]
    public async Task An_approval_does_not_apply_to_a_changed_plan_and_a_paused_election_stays()
    {
        await using var cluster = await StartAsync(elections: 5, approvals: 2);
        Assert.True((await DrainAsync(cluster, "n1", Approval)).IsAwaitingApproval);
        Assert.Equal(200, (await cluster.PostAsync("n1", "elections/e0/pause", new { reason = "migration" })).Status);

        Assert.Equal(["bob"], (await DrainAsync(cluster, "n1", Approval, Bob)).ApprovedBy);
        var byCode = new OperatorCommand.DrainMember("n1", new OperatorNote("job", "kernel", "key", OperatorNote.Application));
        Assert.Equal(OperatorOutcome.Invalid, (await Operations(cluster).DrainAsync(byCode, approve: true, Cancelled)).Outcome);
        Assert.Equal("n1 5", Loads(cluster));

        Assert.Equal(["bob", "alice"], (await DrainAsync(cluster, "n1", Approval)).ApprovedBy);
        Assert.Equal(("n1 1, n2 2, n3 2", true), (Loads(cluster), IsDrained(cluster)));
    }

    [Fact]
    public async Task One_required_operator_drains_with_handovers_and_no_request()
    {
        await using var cluster = await StartAsync(elections: 10, approvals: 1);
        Assert.Equal(404, (await cluster.PostAsync("n1", "members/n9/drain", Approval)).Status);
        Assert.Equal(400, (await cluster.PostAsync("n1", "bulk/pause", new { select = Everything, reason = "r", durationMs = 1 })).Status);

        Assert.False((await DrainAsync(cluster, "n1", Approval)).IsAwaitingApproval);

        Assert.Equal(("n2 5, n3 5", true), (Loads(cluster), IsDrained(cluster)));
        var audit = Operations(cluster).ReadAudit(0, 1_000);
        Assert.DoesNotContain(audit, record => record.Verb == "request-opened");
        Assert.Single(audit, record => record.Verb == "pause-refused");
    }

    [Fact]
    public async Task An_approved_drain_without_a_standby_returns_409_but_its_dry_run_succeeds()
    {
        await using var cluster = await StartAsync(elections: 1, approvals: 1);
        await PostAsync(cluster, "n1", "members/n2/drain", Approval);
        await PostAsync(cluster, "n1", "members/n3/drain", Approval);

        await PostAsync(cluster, "n1", "members/n1/drain", new { reason = "kernel", approve = true, dryRun = true });
        var (status, problem) = await cluster.PostAsync("n1", "members/n1/drain", Approval);

        Assert.Equal((409, "n1 1", false), (status, Loads(cluster), IsDrained(cluster)));
        Assert.Contains("'failover explain e0'", problem.GetProperty("detail").GetString(), StringComparison.Ordinal);
    }

    [CiFact]
    public async Task Approving_1024_requests_takes_few_log_entries_and_a_sink_gets_every_record()
    {
        await using var cluster = await StartAsync(elections: 1_024, approvals: 1);
        var operations = Operations(cluster);
        Assert.Equal(200, (await cluster.PostAsync("n1", "members/n1/drain", new { reason = "kernel" })).Status);

        // On a busy machine, a late probe of the old leader revises requests. Its response is the last change to their evidence.
        await cluster.Members.WaitUntilAsync(
            () => operations.Status.Elections.All(election => election.Request?.Evidence.OldLeaderAddress == Reachability.Answers),
            () => "not all requests are open");
        var reviewed = operations.Status.Elections.Select(election => election.Request!).Select(request =>
            new { election = request.Election, request = request.Number, revision = request.Election == "e0" ? 99 : request.Revision });
        var body = new { expected = reviewed.ToArray() };

        var preview = await BulkAsync(cluster, "approve", new { body.expected, dryRun = true });
        Assert.All(preview.Results, result => Assert.True(result.Done || result.Election == "e0", result.Message));
        Assert.Equal((1_023, ""), (preview.Results.Count(result => result is { Done: true, IsDryRun: true }), Loads(cluster)));
        var approved = await BulkAsync(cluster, "approve", body, "once");
        var retried = await BulkAsync(cluster, "approve", body, "once");

        Assert.Equal(OperatorOutcome.Stale, Assert.Single(approved.Results, result => !result.Done).Outcome);
        Assert.Equal("e0", Assert.Single(operations.Status.Elections, election => election.Leader is null).Name);
        Assert.InRange(retried.Results.Count(result => result.Done), 999, 1_000);
        await WaitForSinkAsync(cluster);
        var records = _audit.Values.Where(record => record.Verb == "request-approved").ToArray();
        Assert.Equal(1_023, records.Length);
        Assert.InRange(records.DistinctBy(record => record.Index).Count(), 1, 512);
    }

    [Fact]
    public async Task Reading_the_session_or_one_election_does_not_map_all_elections()
    {
        await using var cluster = await StartAsync(elections: 200, approvals: 1);
        var operations = Operations(cluster);

        var one = Allocated(() => (operations.Status.HasSession, operations.FindElection("e7")!.Leader));

        Assert.InRange(one, 0, Allocated(() => operations.Status.Elections.Count) / 10);

        static long Allocated(Func<object> read)
        {
            _ = read();
            var before = GC.GetAllocatedBytesForCurrentThread();
            _ = read();
            return GC.GetAllocatedBytesForCurrentThread() - before;
        }
    }

    /// <summary>The shipped timeouts, which hold only on a machine that is otherwise idle.</summary>
    [Collection<RunsAlone>]
    public sealed class AtDefaultTimings
    {
        [IdleFact]
        public Task Approving_1024_requests_takes_few_log_entries_and_a_sink_gets_every_record() =>
            new ManyElectionsClusterTests { HasDefaultTimings = true }
                .Approving_1024_requests_takes_few_log_entries_and_a_sink_gets_every_record();
    }

    private bool HasDefaultTimings { get; init; }

    private static IFailoverOperations Operations(OperatedCluster cluster, string member = "n1") =>
        cluster.Members[member].Host.Services.GetRequiredService<IFailoverOperations>();

    private static string Loads(OperatedCluster cluster) => string.Join(
        ", ",
        Operations(cluster).Status.Elections.Select(election => election.Leader?.Member).OfType<string>().Order().CountBy(leader => leader)
            .Select(load => $"{load.Key} {load.Value}"));

    private static bool IsDrained(OperatedCluster cluster) => Operations(cluster).Status.Members[0].Drained is not null;

    private static Task CatchUpAsync(OperatedCluster cluster) => cluster.Members.WaitUntilAsync(
        () => cluster.Members.Names.DistinctBy(name => Operations(cluster, name).Status.AuditCount).Count() == 1, () => "a member lags");

    private static async Task<JsonElement> PostAsync(
        OperatedCluster cluster, string member, string path, object body, string? key = null, string? claims = null)
    {
        var (status, response) = await cluster.PostAsync(member, path, body, key, claims);
        Assert.True(status == 200, response.ToString());
        return response;
    }

    private static async Task<BulkResult> BulkAsync(OperatedCluster cluster, string verb, object body, string? key = null) =>
        (await PostAsync(cluster, "n1", $"bulk/{verb}", body, key)).Deserialize(FailoverJson.Default.BulkResult)!;

    private static async Task<BalanceReport> BalanceAsync(OperatedCluster cluster, object body, string? claims = null) =>
        (await PostAsync(cluster, "n1", "balance", body, claims: claims)).Deserialize(FailoverJson.Default.BalanceReport)!;

    private static async Task<BalanceReport> DrainAsync(
        OperatedCluster cluster, string member, object body, string? claims = null, string? key = null) =>
        (await PostAsync(cluster, member, "members/n1/drain", body, key, claims)).Deserialize(FailoverJson.Default.DrainResult)!.Handovers!;

    /// <summary>Starts a cluster in which n1 leads every election, under operator approval.</summary>
    private async Task<OperatedCluster> StartAsync(int elections, int approvals)
    {
        var cluster = new OperatedCluster(
            failover =>
            {
                failover.AddAuditSink<Sink>().Services.AddSingleton(_audit);
                for (var index = 0; index < elections; index++)
                {
                    failover.AddElection($"e{index}");
                }
            },
            options =>
            {
                if (HasDefaultTimings)
                {
                    // The cluster has already applied TolerantTimings.
                    var defaults = new FailoverOptions();
                    options.LeaseDuration = defaults.LeaseDuration;
                    options.ConfirmTimeout = defaults.ConfirmTimeout;
                    options.OperationTimeout = defaults.OperationTimeout;
                    return;
                }

                TolerantTimings.ApplyWithStableCoordinator(options);
                if (elections >= 400)
                {
                    // On a busy machine, a burst of commands stalls a member for seconds. A new coordinator or a late renewal
                    // would change the eligible candidates, which revises the requests.
                    options.LeaseDuration = TimeSpan.FromMinutes(2);
                    options.ElectionTimeoutLower = TimeSpan.FromSeconds(12);
                    options.ElectionTimeoutUpper = TimeSpan.FromSeconds(15);
                    options.RequestTimeout = options.ConnectTimeout = options.ElectionTimeoutLower / 4;
                }

                options.Quarantine.AfterResignation = TimeSpan.FromSeconds(1);
            });
        try
        {
            await cluster.StartAsync();
            await cluster.Members.WaitUntilAsync(
                () => Operations(cluster).Status is { HasSession: true } status
                    && status.Elections.Count(election => election is { Leader: not null, Candidates.Count: 3 }) == elections,
                () => "not all elections have a leader and three candidates");
            Assert.True((await BulkAsync(cluster, "hand-over", new { select = Everything, target = "n1" })).Done);
            var policy = new { name = PromotionPolicy.OperatorApprovedName, approvals };
            Assert.True((await BulkAsync(cluster, "policy", new { select = Everything, policy, reason = "audit" })).Done);
            await CatchUpAsync(cluster);
            return cluster;
        }
        catch
        {
            await cluster.DisposeAsync();
            throw;
        }
    }

    private Task WaitForSinkAsync(OperatedCluster cluster) => cluster.Members.WaitUntilAsync(
        () => _audit.Count >= Operations(cluster).Status.AuditCount, () => $"the sink has only {_audit.Count} records");

    private sealed class Sink(ConcurrentDictionary<long, AuditRecord> archive) : IAuditSink
    {
        public ValueTask<long> ReadLastNumberAsync(CancellationToken cancellationToken) => new(0);

        public ValueTask WriteAsync(IReadOnlyList<AuditRecord> records, CancellationToken cancellationToken)
        {
            foreach (var record in records)
            {
                archive[record.Number] = record;
            }

            return ValueTask.CompletedTask;
        }
    }
}
