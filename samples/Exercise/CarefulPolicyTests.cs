using Failover;
using Failover.Operations;
using Failover.Sessions;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Exercise;

/// <summary>Most tests run three members with your policy, and inject a fault. The others call the policy directly.</summary>
public sealed class CarefulPolicyTests : IAsyncDisposable
{
    private const string Election = "orders";
    private const string Policy = "careful";

    private readonly TestCluster _cluster;

    /// <summary>Long enough that a busy machine does not cause a failover.</summary>
    private TimeSpan _lease = TimeSpan.FromSeconds(10);

    /// <summary>The term of the latest leader.</summary>
    private long _term;

    public CarefulPolicyTests() => _cluster = new TestCluster(
        3,
        failover =>
        {
            failover.AddPromotionPolicy<PolicyUnderTest>(Policy).Services.AddSingleton(CreatePolicy);
            failover.AddElection(Election, election => election.Promotion.Policy = Policy);

            var watch = new CrashWatch();
            failover.Services.AddSingleton(watch);
            failover.Services.AddLogging(logging => logging.AddProvider(watch).AddFilter<CrashWatch>(null, LogLevel.Debug));
        },
        options => options.LeaseDuration = _lease);

    /// <summary>Creates the policy to test. As in production, each process of a member has its own instance.</summary>
    internal Func<IPromotionPolicy> CreatePolicy { get; init; } = () => new CarefulPolicy();

    [Fact]
    public async Task Rule_1_The_first_leader_needs_no_approval()
    {
        await _cluster.StartAsync();

        await ExpectPromotionAsync();
    }

    [Fact]
    public async Task Rule_2_A_leader_that_shuts_down_is_replaced_every_time()
    {
        var leader = await ReplaceTwiceAsync(await StartAsync(), _cluster.StopAsync);

        await _cluster.StopAsync(leader);

        await ExpectPromotionAsync();
    }

    [Fact]
    public async Task Rule_2_A_leader_that_shuts_down_is_replaced_even_after_two_crashes()
    {
        foreach (var cause in new[] { VacancyCause.HandedOver, VacancyCause.Goodbye })
        {
            var verdict = await DecideAsync(cause, VacancyCause.FirstElection, VacancyCause.CrashConfirmed, VacancyCause.CrashConfirmed);

            Assert.True(verdict.Kind == PromotionVerdictKind.Promote, $"Expected a promotion after {cause}, which is a shutdown.");
        }
    }

    [Fact]
    public async Task Rule_3_A_crashed_leader_is_replaced()
    {
        await CrashAsync(await StartAsync());

        await ExpectPromotionAsync();
    }

    [Fact]
    public async Task Rule_4_Shutdowns_do_not_count_as_crashes()
    {
        var leader = await ReplaceTwiceAsync(await StartAsync(), _cluster.StopAsync);

        await CrashAsync(leader);

        await ExpectPromotionAsync();
    }

    [Fact]
    public async Task Rule_4_The_third_crash_needs_approval()
    {
        var leader = await ReplaceTwiceAsync(await StartAsync(), CrashAsync);

        await CrashAsync(leader);

        await ExpectRequestAsync("this was the third crash");
    }

    [Fact]
    public async Task Rule_4_The_count_of_crashes_survives_a_change_of_coordinator()
    {
        var leader = await ReplaceTwiceAsync(await StartAsync(), CrashAsync);
        foreach (var name in _cluster.Names.Where(name => name != leader))
        {
            await _cluster.StopAsync(name);
            await _cluster.StartAsync(name);
            await _cluster.WaitForCandidatesAsync(Election);
        }

        await CrashAsync(leader);

        await ExpectRequestAsync("this was the third crash, although the coordinator that saw the first two has restarted");
    }

    [Fact]
    public async Task Rule_5_A_leader_that_may_be_alive_is_not_replaced_without_approval()
    {
        // This test waits for the lease to expire.
        _lease = TimeSpan.FromSeconds(4);

        _cluster.Network.BlackHole(await StartAsync());

        await ExpectRequestAsync("the old leader was only unreachable");
    }

    [Fact]
    public async Task Rule_5_A_leader_that_resigns_is_not_replaced_without_approval()
    {
        await _cluster[await StartAsync()].Election(Election).ResignAsync(cancellationToken: TestContext.Current.CancellationToken);

        await ExpectRequestAsync("the old leader resigned, which is neither a shutdown nor a crash");
    }

    [Fact]
    public async Task Rule_5_Every_other_cause_needs_approval()
    {
        VacancyCause[] automatic = [VacancyCause.FirstElection, VacancyCause.HandedOver, VacancyCause.Goodbye, VacancyCause.CrashConfirmed];
        foreach (var cause in Enum.GetValues<VacancyCause>().Except(automatic))
        {
            var verdict = await DecideAsync(cause, VacancyCause.FirstElection);

            Assert.True(verdict.Kind == PromotionVerdictKind.RequireApproval, $"Expected a request for approval after {cause}.");
        }
    }

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    /// <summary>Calls a new instance of the policy for a vacancy that follows vacancies with the earlier causes.</summary>
    private ValueTask<PromotionVerdict> DecideAsync(VacancyCause cause, params VacancyCause[] earlier)
    {
        var leader = new SessionId("n1", 1);
        TermRecord[] history = [.. earlier.Select((filled, index) => new TermRecord(index + 1, leader, filled, DateTimeOffset.UnixEpoch))];
        var evidence = new Evidence { Cause = cause, LeaseHasRunOut = true, Candidates = [], Connected = 2, Quorum = 2, Members = 3 };
        var context = new PromotionContext(Election, history.Length, evidence, history);
        return CreatePolicy().DecideAsync(context, TestContext.Current.CancellationToken);
    }

    /// <summary>Starts the cluster, and returns its leader once every member can be its successor.</summary>
    private async Task<string> StartAsync()
    {
        await _cluster.StartAsync();
        var leader = await ExpectPromotionAsync();
        await _cluster.WaitForCandidatesAsync(Election);
        return leader;
    }

    /// <summary>Ends two leaders in turn, restarts each once it has a successor, and returns the third leader.</summary>
    private async Task<string> ReplaceTwiceAsync(string leader, Func<string, Task> endAsync)
    {
        for (var count = 0; count < 2; count++)
        {
            await endAsync(leader);
            var successor = await ExpectPromotionAsync();
            await _cluster.StartAsync(leader);
            await _cluster.WaitForCandidatesAsync(Election);
            leader = successor;
        }

        return leader;
    }

    /// <summary>Crashes a member once the others are able to confirm that.</summary>
    private async Task CrashAsync(string name)
    {
        var watches = _cluster.Running.Where(member => member.Name != name)
            .Select(member => member.Host.Services.GetRequiredService<CrashWatch>())
            .ToList();
        await _cluster.WaitUntilAsync(() => watches.TrueForAll(watch => watch.Watches(name)), () => $"not all members watch {name}");
        await _cluster.CrashAsync(name);
        foreach (var watch in watches)
        {
            watch.Forget(name);
        }
    }

    private async Task<string> ExpectPromotionAsync()
    {
        var (leader, request) = await WaitForDecisionAsync();
        Assert.True(leader is not null, $"Expected a promotion after {request?.Evidence.Cause}, but the policy answered: {request?.Why}.");
        return leader;
    }

    private async Task ExpectRequestAsync(string because)
    {
        var (leader, _) = await WaitForDecisionAsync();
        Assert.True(leader is null, $"Expected a request for approval because {because}, but the policy promoted {leader}.");
    }

    /// <summary>Waits until there is a new leader or a request for approval.</summary>
    private async Task<(string? Leader, PromotionRequest? Request)> WaitForDecisionAsync()
    {
        (TestMember? Leader, PromotionRequest? Request) seen = default;
        await _cluster.WaitUntilAsync(
            () => (seen = (FindNewLeader(), FindRequest())) != default,
            () => "the policy has neither promoted a member nor required approval");
        _term = seen.Leader?.Election(Election).Current.Term ?? _term;
        return (seen.Leader?.Name, seen.Request);
    }

    private TestMember? FindNewLeader() => _cluster.Running.FirstOrDefault(member => member.Election(Election).Leadership?.Term > _term);

    private PromotionRequest? FindRequest() => _cluster.Running
        .SelectMany(member => member.Host.Services.GetRequiredService<IFailoverOperations>().Status.Elections)
        .Select(election => election.Request)
        .FirstOrDefault(request => request is not null);

    private sealed class PolicyUnderTest(Func<IPromotionPolicy> create) : IPromotionPolicy
    {
        private readonly IPromotionPolicy _policy = create();

        public ValueTask<PromotionVerdict> DecideAsync(PromotionContext context, CancellationToken cancellationToken) =>
            _policy.DecideAsync(context, cancellationToken);
    }
}
