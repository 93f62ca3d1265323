using System.Collections.Concurrent;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.IntegrationTests.Clusters;

/// <summary>
/// One voter, n1, and the replicas w1 to w3, of which w1 starts first and leads everything. Its promotions require approval, and a test can
/// keep leader services from stopping.
/// </summary>
internal sealed class MaintainedCluster : IAsyncDisposable
{
    public const string Group = "tenant";

    /// <summary>The name of a custom policy that allows every promotion.</summary>
    public const string CustomPolicy = "custom";

    private static readonly string[] Replicas = ["w1", "w2", "w3"];

    private readonly Brake _brake = new();
    private bool _isReplica;

    private MaintainedCluster(int singles, int partitions, int approvals, bool hasServices, TimeSpan lease)
    {
        Members = new TestCluster(1, Configure, Tune) { Patience = TimeSpan.FromMinutes(3) };

        void Configure(IFailoverBuilder failover)
        {
            failover.AddPromotionPolicy<Allows>(CustomPolicy);
            if (!_isReplica)
            {
                return;
            }

            failover.Services.AddSingleton(_brake);
            failover.AddElectionGroup(Group, RequireApproval);
            if (hasServices)
            {
                failover.AddLeaderService<Braked>(Group);
            }

            for (var index = 0; index < singles; index++)
            {
                failover.AddElection($"e{index}", RequireApproval).AddLeaderService<Braked>($"e{index}");
            }

            if (partitions > 0)
            {
                failover.AddPartitionedLeaderService<Braked>("orders", partitions, RequireApproval);
            }
        }

        void RequireApproval(ElectionOptions election)
        {
            election.AutoBalance = false;
            if (approvals > 0)
            {
                election.Promotion.Policy = PromotionPolicy.OperatorApprovedName;
                election.Promotion.Approvals = approvals;
            }
        }

        void Tune(FailoverOptions options)
        {
            TolerantTimings.Apply(options);
            options.LeaseDuration = lease;

            // Only w3 is in another zone.
            options.Labels["zone"] = options.Member == "w3" ? "b" : "a";
            options.Quarantine.AfterResignation = TimeSpan.FromSeconds(1);
        }
    }

    public TestCluster Members { get; }

    public IFailoverOperations Operations => Members["n1"].Operations();

    /// <summary>How many elections each member leads, such as <c>w1 2, w2 1</c>.</summary>
    public string Loads => string.Join(
        ", ",
        Operations.Status.Elections.Select(election => election.Leader?.Member ?? "vacant").Order(StringComparer.Ordinal)
            .CountBy(name => name)
            .Select(load => $"{load.Key} {load.Value}"));

    public bool IsDrained => Operations.Status.Members.Single(member => member.Name == "w1").Drained is not null;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <summary>Starts the cluster. With no approvals, the policy is automatic.</summary>
    public static async Task<MaintainedCluster> StartAsync(
        int singles = 0, int keys = 0, int partitions = 0, int approvals = 2, bool hasServices = true, TimeSpan? lease = null)
    {
        var cluster = new MaintainedCluster(singles, partitions, approvals, hasServices, lease ?? TimeSpan.FromMinutes(1));
        try
        {
            await cluster.Members.StartAsync();
            cluster._isReplica = true;
            foreach (var (index, replica) in Replicas.Index())
            {
                await cluster.Members.JoinAsync(replica);
                await cluster.JoinAllAsync(replica, [.. Enumerable.Range(0, keys).Select(key => $"k{key}")]);
                await cluster.WaitForAsync(
                    singles + keys + partitions, election => election.Leader is not null && election.Candidates.Count == index + 1);
            }

            cluster._isReplica = false;
            return cluster;
        }
        catch
        {
            await cluster.DisposeAsync();
            throw;
        }
    }

    public static OperatorNote Note(string actor) => new(actor, "kernel", Guid.NewGuid().ToString("N"), "token");

    public static PromotionPolicy PolicyOf(string name, bool automaticHandover = false) =>
        new(name, MostPromotions: name == PromotionPolicy.WithinLimitsName ? 3 : null) { AutomaticHandover = automaticHandover };

    public Task SetPolicyAsync(string election, PromotionPolicy policy) =>
        ExecuteAsync(new OperatorCommand.SetPolicy(election, policy, Note("root")));

    /// <summary>Stops the replicas in that order, and waits until their sessions have ended.</summary>
    public async Task StopAsync(params string[] replicas)
    {
        foreach (var replica in replicas)
        {
            await Members.StopAsync(replica);
            await WaitUntilAsync(() => Operations.Status.Members.All(member => member.Name != replica || member.Session is null));
        }
    }

    /// <summary>Starts a stopped replica again, with its elections.</summary>
    public async Task RejoinAsync(string replica)
    {
        _isReplica = true;
        await Members.JoinAsync(replica);
        _isReplica = false;
    }

    public Task<DrainResult> DrainAsync(string actor, string server = "n1", bool dryRun = false, string? expectedPlan = null) =>
        Members[server].Operations().DrainAsync(
            new OperatorCommand.DrainMember("w1", Note(actor)) { DryRun = dryRun, ExpectedPlan = expectedPlan }, approve: true, Token);

    public Task<BalanceReport> BalanceAsync(string actor, string server = "n1") =>
        Members[server].Operations().BalanceAsync(new BalanceRequest(Note(actor)) { Approve = true }, Token);

    public async Task ExecuteAsync(OperatorCommand command)
    {
        var result = await Operations.ExecuteAsync(command, Token);
        Assert.True(result.Done, result.Message);
    }

    /// <summary>Lets the given replicas, or all, join a key in that order.</summary>
    public async Task JoinAsync(string key, params string[] replicas)
    {
        foreach (var replica in replicas is [] ? Replicas : replicas)
        {
            await Members[replica].Groups.JoinAsync(Group, key, Token);
            await WaitUntilAsync(() => Operations.FindElection($"{Group}~{key}") is { Leader: not null } election
                && election.Candidates.Any(candidate => candidate.Member == replica));
        }
    }

    public Task LeaveAsync(string key, string replica) => Members[replica].Groups.LeaveAsync(Group, key, Token);

    public async Task DeleteAsync(string key)
    {
        foreach (var replica in Replicas.Reverse())
        {
            await LeaveAsync(key, replica);
        }

        await WaitUntilAsync(() => Operations.FindElection($"{Group}~{key}") is null);
    }

    /// <summary>Starts a member without elections, which only serves operators, and waits until it has the current state.</summary>
    public async Task StartServerAsync(string name)
    {
        await Members.JoinAsync(name);
        var index = Operations.Status.Index;
        await WaitUntilAsync(() => Members[name].Operations().Status is { HasSession: true } status && status.Index >= index);
    }

    /// <summary>Keeps the leader services of the matching elections from stopping, until <see cref="ReleaseServices"/>.</summary>
    public void HoldServices(Func<string, bool> elections) => _brake.Holds = elections;

    public void ReleaseServices() => _brake.Released.TrySetResult();

    public Task WaitForHeldAsync(int count) => WaitUntilAsync(() => _brake.Held.Count >= count);

    public Task WaitForAsync(int count, Func<ElectionStatus, bool> condition) =>
        WaitUntilAsync(() => Operations.Status.Elections.Count(condition) == count);

    public Task WaitUntilAsync(Func<bool> condition) => Members.WaitUntilAsync(condition, () => $"the leaders are {Loads}");

    public ValueTask DisposeAsync()
    {
        ReleaseServices();
        return Members.DisposeAsync();
    }

    private async Task JoinAllAsync(string replica, string[] keys)
    {
        var groups = Members[replica].Groups;
        if (keys.Length < 1_000)
        {
            // Unlike a key from a list, a single key does not wait for more candidates.
            await Task.WhenAll(keys.Select(key => groups.JoinAsync(Group, key, Token)));
            return;
        }

        // Polling the whole status of that many keys would take most of the CPU.
        await groups.SetAsync(Group, keys, Token);
        foreach (var key in keys)
        {
            await WaitUntilAsync(() => Operations.FindElection($"{Group}~{key}") is { Leader: not null } election
                && election.Candidates.Any(candidate => candidate.Member == replica));
        }
    }

    private sealed class Allows : IPromotionPolicy
    {
        public ValueTask<PromotionVerdict> DecideAsync(PromotionContext context, CancellationToken cancellationToken) =>
            ValueTask.FromResult(PromotionVerdict.Promote());
    }

    private sealed class Brake
    {
        public Func<string, bool> Holds { get; set; } = _ => false;

        public ConcurrentQueue<string> Held { get; } = [];

        public TaskCompletionSource Released { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }

    private sealed class Braked(Brake brake) : LeaderService
    {
        protected internal override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
        {
            await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (brake.Holds(leadership.Election))
            {
                brake.Held.Enqueue(leadership.Election);
                await brake.Released.Task;
            }
        }
    }
}
