using Failover.AspNetCore;
using Failover.Operations;
using Failover.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Failover.BrowserTests.Support;

/// <summary>
/// An in-process cluster of three witnesses and some application members, with the dashboard of n1. The first application member leads all
/// billing elections, which require approval.
/// </summary>
internal sealed class Fleet : IAsyncDisposable
{
    public const string BillingLeader = "app-01";

    private const int Candidates = 3;

    private static readonly string[] Jobs = ["export", "indexer", "mailer", "scheduler"];

    private readonly CrashWatch _crashes = new();
    private readonly int _applications;
    private readonly int _billing;
    private readonly int _elections;
    private WebApplication? _app;

    /// <summary>The index of the application member that is being started, or -1 for a voter.</summary>
    private int _starting = -1;

    public Fleet(int applications, int elections, int billing)
    {
        (_applications, _elections, _billing) = (applications, elections, billing);
        Members = new TestCluster(3, AddElections, Configure) { Patience = TimeSpan.FromMinutes(3) };
    }

    public TestCluster Members { get; }

    /// <summary>The size of the partition set "catalog", which the first application members run; 0 for none.</summary>
    public int Partitions { get; init; }

    public string Address => _app!.Urls.Single();

    public IFailoverOperations Operations => Members["n1"].Host.Services.GetRequiredService<IFailoverOperations>();

    /// <summary>Creates an application that serves a member's dashboard to anonymous local callers.</summary>
    public static WebApplication Serve(TestMember member)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder.Services.AddTransient(_ => member.Host.Services.GetRequiredService<IFailoverOperations>());
        builder.Services.AddTransient(_ => member.Host.Services.GetRequiredService<ILeaderElectionFactory>());
        builder.Services.Configure<FailoverHttpOptions>(options => options.AllowAnonymousOnLoopback = true);
        var app = builder.Build();
        app.MapFailover();
        return app;
    }

    public async Task StartAsync()
    {
        await Members.StartAsync();
        for (_starting = 0; _starting < _applications; _starting++)
        {
            await Members.JoinAsync(NameOf(_starting));
            if (_starting == 0)
            {
                await WaitUntilAsync(status =>
                    status.Elections.Where(IsBilling).Count(election => election.Leader is not null) == _billing);
            }
        }

        await WaitUntilAsync(status => status.Members.Count(member => member.Session is not null) == 3 + _applications
            && status.Elections.Count(election => election is { Leader: not null, Candidates.Count: Candidates })
                == _elections + Partitions);
        _app = Serve(Members["n1"]);
        await _app.StartAsync(TestContext.Current.CancellationToken);
    }

    public Task CrashAsync(string name) => _crashes.CrashAsync(Members, name);

    /// <summary>Stops the leader of the billing elections, and waits until their requests no longer change.</summary>
    public async Task OpenRequestsAsync()
    {
        await CrashAsync(BillingLeader);
        await WaitUntilAsync(status => status.Elections.All(election => IsBilling(election)
            ? election.Request?.Evidence is { OldLeaderAddress: Reachability.Refuses } evidence
                && evidence.Candidates.Count(candidate => candidate.Rank is not null) == Candidates - 1
            : election.Leader is { Member: not BillingLeader }));
    }

    /// <summary>Starts a stopped application member again, with the same elections.</summary>
    public Task RejoinAsync(string name)
    {
        _starting = Enumerable.Range(0, _applications).Single(index => NameOf(index) == name);
        return Members.JoinAsync(name);
    }

    /// <summary>Executes a command as the operator alice for each of the first <paramref name="count"/> elections.</summary>
    public async Task ExecuteAsync(Func<ElectionStatus, OperatorNote, OperatorCommand> create, int count = int.MaxValue)
    {
        var commands = Operations.Status.Elections.Take(count)
            .Select(election => create(election, new OperatorNote("alice", "checked", Guid.NewGuid().ToString("N"))));
        Assert.True((await Operations.ExecuteAllAsync([.. commands], TestContext.Current.CancellationToken)).Done);
    }

    public async Task WaitUntilAsync(Func<ClusterStatus, bool> condition)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        timeout.CancelAfter(Members.Patience);
        await Operations.WatchAsync(timeout.Token).FirstAsync(condition, timeout.Token);
    }

    public async ValueTask DisposeAsync()
    {
        if (_app is not null)
        {
            await _app.DisposeAsync();
        }

        await Members.DisposeAsync();
    }

    private static string NameOf(int application) => $"app-{application + 1:00}";

    private static bool IsBilling(ElectionStatus election) => election.Policy.Name == PromotionPolicy.OperatorApprovedName;

    private void AddElections(IFailoverBuilder failover)
    {
        if (_starting < 0)
        {
            _crashes.AddTo(failover);
        }

        if (Partitions > 0 && _starting is >= 0 and < Candidates)
        {
            failover.AddPartitionedLeaderService<IdleService>("catalog", Partitions);
        }

        for (var number = 0; _starting >= 0 && number < _elections; number++)
        {
            if (number < _billing && _starting < Candidates)
            {
                failover.AddElection(
                    $"billing-{number + 1:00}", options => options.Promotion.Policy = PromotionPolicy.OperatorApprovedName);
            }
            else if (number >= _billing && (number + _starting) % _applications < Candidates)
            {
                failover.AddElection($"{Jobs[number % Jobs.Length]}-{number + 1:0000}");
            }
        }
    }

    private void Configure(FailoverOptions options)
    {
        TolerantTimings.ApplyWithStableCoordinator(options);
        options.Witness = options.DataDirectory is not null;
        options.Labels["zone"] = $"eu-west-{(options.Member![^1] % 3) + 1}";
    }

    public sealed class IdleService : LeaderService
    {
        protected override Task ExecuteAsync(Leadership leadership, CancellationToken lost) =>
            Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost);
    }
}
