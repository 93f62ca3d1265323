using Failover.Operations;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.Tests.Hosting;

/// <summary>A <see cref="TestCluster"/> names the likely cause when a test uses it incorrectly.</summary>
public sealed class TestClusterMessageTests
{
    private const string StartIt = "The cluster has not been started; call StartAsync first.";

    [Fact]
    public async Task Every_wait_on_a_cluster_that_was_not_started_names_StartAsync()
    {
        await using var cluster = new TestCluster(3, failover => failover.AddElection("orders")) { Patience = TimeSpan.Zero };
        Task[] waits =
        [
            cluster.WaitForLeaderAsync("orders"), cluster.WaitForCandidatesAsync("orders"), cluster.WaitForPartitionsAsync("shards"),
            cluster.WaitForGroupAsync("tenant"),
        ];

        await Assert.AllAsync(waits, async wait => Assert.Equal($"After 0 s, no member is running. {StartIt}", await TimeoutOf(wait)));
        Assert.Equal($"After 0 s, not sent. {StartIt}", await TimeoutOf(cluster.WaitUntilAsync(() => false, () => "not sent")));
        Assert.Contains("Call StartAsync", Assert.Throws<KeyNotFoundException>(() => cluster["n1"]).Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_timeout_includes_the_last_error_of_each_member()
    {
        await using var cluster = new TestCluster(1, failover => failover.AddElection("orders").AddLeaderService<Sender>("orders"))
        {
            Patience = TimeSpan.Zero,
        };
        await cluster.StartAsync();
        await Eventually.TrueAsync(
            () => $"{cluster["n1"].LastError.Text}".Contains("failed in term", StringComparison.Ordinal), () => "no service has failed");

        Assert.Matches(
            @"^After 0 s, not sent\.\s+Last error of n1: .*Sender failed in term .* InvalidOperationException: .*IOutbox",
            await TimeoutOf(cluster.WaitUntilAsync(() => false, () => "not sent")));
    }

    [Fact]
    public async Task A_key_is_accepted_as_a_key_and_explained_as_a_name()
    {
        var token = TestContext.Current.CancellationToken;
        await using var cluster = new TestCluster(1, failover => failover.AddElectionGroup("tenant"), TolerantTimings.Apply);
        await cluster.StartAsync();
        var member = cluster["n1"];
        await member.Groups.SetAsync("tenant", ["acme", "Acme", "Zoë"], token);

        await cluster.WaitForCandidatesAsync("tenant", "Acme");
        Assert.Same(member, await cluster.WaitForKeyAsync("tenant", "Acme"));
        await cluster.WaitForGroupAsync("tenant");
        Assert.Equal("tenant~_41cme", member.Election("tenant", "Acme").Name);
        Assert.Equal("tenant~acme", member.Election("Tenant~acme").Name);
        Assert.Throws<ArgumentException>(() => member.Election("tenant~Acme"));

        Assert.EndsWith("has the name 'tenant~_41cme'", await PauseAsync("tenant~Acme"), StringComparison.Ordinal);
        Assert.EndsWith("has the name 'tenant~_5ao_c3_ab'", await PauseAsync("tenant~Zoë"), StringComparison.Ordinal);
        Assert.Contains("the group 'tenat' is misspelt", await PauseAsync("tenat~acme"), StringComparison.Ordinal);

        async Task<string> PauseAsync(string name)
        {
            var pause = new OperatorCommand.PauseElection(name, null, new OperatorNote("alice", "test", Guid.NewGuid().ToString()));
            var result = await member.Host.Services.GetRequiredService<IFailoverOperations>().ExecuteAsync(pause, token);
            Assert.False(result.Done);
            return result.Message;
        }
    }

    [Fact]
    public async Task A_wait_for_an_unknown_election_names_the_cause()
    {
        await using var cluster = new TestCluster(1, failover => failover.AddElectionGroup("tenant")) { Patience = TimeSpan.Zero };
        await cluster.StartAsync();

        Assert.Contains(
            "election 'tenat[\"Acme\"]' has no leader after term 0: n1 has not joined it; the group 'tenat' is misspelt",
            await TimeoutOf(cluster.WaitForKeyAsync("tenat", "Acme")),
            StringComparison.Ordinal);
        Assert.Contains("'orders'", await TimeoutOf(cluster.WaitForCandidatesAsync("orders")), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_wait_for_a_leader_rejects_an_election_only_if_no_running_member_has_it()
    {
        var election = "billing";
        await using var cluster = new TestCluster(1, failover => failover.AddElection(election), TolerantTimings.Apply);
        await cluster.StartAsync();
        election = "orders";
        await cluster.JoinAsync("web");

        Assert.Equal("web", (await cluster.WaitForLeaderAsync("orders")).Name);

        await cluster.CrashAsync("web");
        var error = await Assert.ThrowsAsync<ArgumentException>(() => cluster.WaitForLeaderAsync("orders"));
        Assert.Contains("'orders'", error.Message, StringComparison.Ordinal);
    }

    private static async Task<string> TimeoutOf(Task wait) => (await Assert.ThrowsAsync<TimeoutException>(() => wait)).Message;

    private interface IOutbox;

    private sealed class Sender(IOutbox outbox) : LeaderService
    {
        protected internal override Task ExecuteAsync(Leadership leadership, CancellationToken lost) => Task.FromResult(outbox);
    }
}
