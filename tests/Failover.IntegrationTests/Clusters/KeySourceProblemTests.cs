using System.Text.Json;
using Failover.Serialization;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Failover.IntegrationTests.Clusters;

/// <summary>A rollout replaces the replica w1 with w2, whose key source is misconfigured. The voter n1 runs no application.</summary>
public sealed class KeySourceProblemTests : IAsyncLifetime
{
    private const string Tenant = "tenant";

    private readonly TestCluster _cluster;

    /// <summary>The source of the next member that starts.</summary>
    private Source? _next;

    public KeySourceProblemTests() => _cluster = new TestCluster(1, Configure, TolerantTimings.Apply);

    private ClusterStatus Status => _cluster["n1"].Operations().Status;

    public async ValueTask InitializeAsync()
    {
        await _cluster.StartAsync();
        await JoinAsync("w1", () => ["a", "b"]);
        await _cluster.WaitForLeaderAsync("tenant~a");
        await _cluster.WaitForLeaderAsync("tenant~b");
    }

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    [Fact]
    public async Task A_source_that_has_never_worked_delays_readiness_and_is_the_reported_cause_until_it_works()
    {
        var source = await JoinAsync("w2", () => throw new IOException("Password=secret"));
        await Eventually.TrueAsync(() => Status.KeySourceProblems is [{ Member: "w2", Group: Tenant, ErrorType: nameof(IOException) }]);
        Assert.Equal(HealthStatus.Unhealthy, await CheckReadinessAsync("w2"));

        await _cluster.StopAsync("w1");
        await Eventually.TrueAsync(() => Status.Elections.All(election => election.AwaitsKeySource));
        Assert.Equal(["explain tenant~a", "explain tenant~b"], Status.Elections.Select(election => election.NextStep));
        Assert.DoesNotContain("secret", JsonSerializer.Serialize(Status, FailoverJson.Default.ClusterStatus), StringComparison.Ordinal);

        source.Read = () => ["a", "b"];
        await Eventually.TrueAsync(() => Status is { KeySourceProblems: [], Elections: [{ Leader: not null }, { Leader: not null }] });
        Assert.Equal(HealthStatus.Healthy, await CheckReadinessAsync("w2"));
    }

    [Fact]
    public async Task A_first_list_that_lacks_all_keys_of_the_cluster_counts_as_emptied_until_it_has_a_key()
    {
        var source = await JoinAsync("w2", () => []);
        await Eventually.TrueAsync(() => Status.KeySourceProblems is [{ Member: "w2", Kind: KeySourceProblemKind.Emptied }]);

        source.Read = () => ["a"];
        await Eventually.TrueAsync(() => Status.KeySourceProblems is []);
    }

    private async Task<Source> JoinAsync(string member, Func<string[]> read)
    {
        var source = _next = new Source { Read = read };
        await _cluster.JoinAsync(member);
        return source;
    }

    private async Task<HealthStatus> CheckReadinessAsync(string member)
    {
        var health = _cluster[member].Host.Services.GetRequiredService<HealthCheckService>();
        var report = await health.CheckHealthAsync(check => check.Tags.Contains("ready"), TestContext.Current.CancellationToken);
        return report.Status;
    }

    private void Configure(IFailoverBuilder failover)
    {
        if (_next is not null)
        {
            failover.Services.AddSingleton(_next).AddHealthChecks().AddFailoverKeySources();
            failover.AddElectionGroup(Tenant).UseKeys<Source>(Tenant, TimeSpan.FromMilliseconds(200));
        }
    }

    private sealed class Source : IElectionKeySource
    {
        public required Func<string[]> Read { get; set; }

        public Task<IReadOnlyCollection<string>> GetKeysAsync(CancellationToken cancellationToken) =>
            Task.FromResult<IReadOnlyCollection<string>>(Read());
    }
}
