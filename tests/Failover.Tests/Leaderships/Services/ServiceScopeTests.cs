using System.Collections.Concurrent;
using Failover.Leaderships;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Failover.Tests.Leaderships.Services;

/// <summary>What a leader service can get from its leadership, its scopes and its logger.</summary>
public sealed class ServiceScopeTests
{
    private const string Tenant = "tenant";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("orders")]
    [InlineData("shards.1")]
    [InlineData("tenant~acme")]
    public async Task A_service_resigns_its_own_election_of_any_kind(string election)
    {
        await using var harness = Harness.Create(failover => failover
            .AddLeaderService<ScriptedService>(Harness.Election)
            .AddPartitionedLeaderService<ScriptedService>("shards", 2)
            .AddElectionGroup(Tenant).AddLeaderService<ScriptedService>(Tenant));
        await harness.Services.GetRequiredService<IElectionGroups>().JoinAsync(Tenant, "acme", Token);
        harness.Script.Body = (leadership, lost) => leadership.GetLeaderElection().ResignAsync("moving", lost);

        ((LeaderElection)harness.Registry.Get(election)).OnLeadershipBegan(3, harness.Grant());

        Assert.Equal($"resign {election} 3 Resigned: moving", await harness.Driver.NextAsync());
    }

    [Fact]
    public async Task The_election_of_a_key_is_its_candidacy_and_that_of_a_fake_is_the_fake()
    {
        await using var harness = CreateHarness();
        var fake = new FakeElection("jobs");
        fake.Grant();

        var candidacy = await LeadAsync(harness, "acme");

        Assert.Same(candidacy, candidacy.Leadership!.GetLeaderElection());
        Assert.Same(fake, fake.Leadership!.GetLeaderElection());
    }

    [Fact]
    public async Task A_child_scope_has_the_key_and_the_leadership_of_its_own_service()
    {
        await using var harness = CreateHarness();
        ConcurrentDictionary<Leadership, (string Key, Leadership Leadership)> resolved = [];
        var bothRun = new TaskCompletionSource();
        harness.Script.Body = async (leadership, _) =>
        {
            await bothRun.Task;
            await using var scope = harness.Services.CreateAsyncScope();
            var services = scope.ServiceProvider;
            resolved[leadership] = (services.GetRequiredService<ElectionKey>().Key, services.GetRequiredService<Leadership>());
        };

        Leadership[] held = [(await LeadAsync(harness, "a")).Leadership!, (await LeadAsync(harness, "b")).Leadership!];
        bothRun.SetResult();

        await Eventually.TrueAsync(() => resolved.Count == 2);
        Assert.Equal(("a", held[0]), resolved[held[0]]);
        Assert.Equal(("b", held[1]), resolved[held[1]]);
        await using var unrelated = harness.Services.CreateAsyncScope();
        Assert.Throws<InvalidOperationException>(unrelated.ServiceProvider.GetRequiredService<ElectionKey>);
        Assert.Throws<InvalidOperationException>(unrelated.ServiceProvider.GetRequiredService<Leadership>);
    }

    [Fact]
    public async Task A_singleton_never_receives_the_key_of_the_service_that_first_resolves_it()
    {
        await using var harness = CreateHarness(services => services.AddSingleton<KeyCache>());
        harness.Script.Body = (_, _) => Task.FromResult(harness.Services.GetRequiredService<KeyCache>());

        await LeadAsync(harness, "acme");

        await harness.Logs.WaitForAsync(1202, "as scoped or transient");
    }

    [Fact]
    public async Task A_service_runs_in_a_logging_scope_with_its_election_key_and_term()
    {
        var provider = new ScopeProvider();
        await using var harness = CreateHarness(services => services.AddSingleton<ILoggerProvider>(provider));
        var seen = new TaskCompletionSource<object?>();
        harness.Script.Body = async (leadership, lost) =>
        {
            await Task.Yield();
            provider.Scopes!.ForEachScope((scope, result) => result.SetResult(scope), seen);
            await ServiceScript.UntilLost(leadership, lost);
        };

        await LeadAsync(harness, "A\n");

        var scope = Assert.IsType<IEnumerable<KeyValuePair<string, object?>>>(await seen.Task.SoonAsync(), exactMatch: false);
        Assert.Equal(@"Election:tenant~_41_0a ElectionKey:A\u{0a} Term:1", scope.ToString());
        Assert.Contains(new KeyValuePair<string, object?>("Term", 1L), scope);
    }

    [Fact]
    public async Task The_first_exception_of_each_kind_is_logged_in_full_and_the_others_are_counted()
    {
        await using var harness = CreateHarness();
        harness.Script.Body = (leadership, _) => throw (leadership.Key!.Key == "other"
            ? new FormatException("bad row")
            : new IOException($"no database for {leadership.Key.Key}"));

        // Each failure has been logged or counted when its service resigns.
        foreach (var key in Enumerable.Range(0, 50).Select(number => $"T{number:00}").Append("other"))
        {
            await LeadAsync(harness, key);
            await harness.Driver.NextAsync();
        }

        harness.Time.Advance(RepeatedErrors.Window);

        Assert.Collection(
            harness.Logs.Of(1202),
            first => Assert.Contains("IOException: no database for T00", first, StringComparison.Ordinal),
            second => Assert.Contains("FormatException: bad row", second, StringComparison.Ordinal));
        Assert.Equal(
            "ScriptedService threw the same IOException as in election tenant[\"T00\"] in other elections (49): " +
            "tenant[\"T01\"], tenant[\"T02\"], tenant[\"T03\"] and 46 more.",
            Assert.Single(harness.Logs.Of(1451)));
        await LeadAsync(harness, "later");
        await harness.Logs.WaitForAsync(1202, "no database for later");
    }

    [Fact]
    public async Task The_repeated_exceptions_of_a_handler_are_counted_at_the_latest_when_the_host_ends()
    {
        var harness = Harness.Create(failover => failover.AddElectionGroup(Tenant).AddLeadershipHandler<FailingHandler>(Tenant));
        await using (harness)
        {
            await LeadAsync(harness, "a");
            await LeadAsync(harness, "b");
            await harness.Logs.WaitForAsync(1452);
        }

        Assert.Contains("in election tenant~a in other elections (1): tenant~b.", Assert.Single(harness.Logs.Of(1451)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_handler_that_throws_when_it_is_disposed_of_does_not_skip_the_others()
    {
        await using var harness = Harness.Create(failover => failover
            .AddElection("a").AddLeadershipHandler<UndisposableHandler>("a")
            .AddElection("b").AddLeadershipHandler<UndisposableHandler>("b"));

        await harness.Registry.CompleteAsync(Token);

        Assert.Equal(2, harness.Logs.Of(1103).Count(text => text.Contains("cannot flush", StringComparison.Ordinal)));
    }

    private static Harness CreateHarness(Action<IServiceCollection>? configure = null) => Harness.Create(failover =>
    {
        failover.AddElectionGroup(Tenant).AddLeaderService<ScriptedService>(Tenant);
        configure?.Invoke(failover.Services);
    });

    private static async Task<ICandidacy> LeadAsync(Harness harness, string key)
    {
        var joined = (JoinedElection)await harness.Services.GetRequiredService<IElectionGroups>().JoinAsync(Tenant, key, Token);
        joined.Election.OnLeadershipBegan(1, harness.Grant());
        return joined;
    }

    private sealed record KeyCache(ElectionKey Key);

    private sealed class UndisposableHandler : ILeadershipHandler, IAsyncDisposable
    {
        public ValueTask DisposeAsync() => ValueTask.FromException(new IOException("cannot flush"));
    }

    /// <summary>Receives the scopes of all categories, as the console's provider does.</summary>
    private sealed class ScopeProvider : ILoggerProvider, ISupportExternalScope
    {
        public IExternalScopeProvider? Scopes { get; private set; }

        public void SetScopeProvider(IExternalScopeProvider scopeProvider) => Scopes = scopeProvider;

        public ILogger CreateLogger(string categoryName) => NullLogger.Instance;

        public void Dispose()
        {
        }
    }

    private sealed class FailingHandler : ILeadershipHandler
    {
        public Task OnElectedAsync(Leadership leadership, CancellationToken cancellationToken) => throw new IOException("no database");
    }
}
