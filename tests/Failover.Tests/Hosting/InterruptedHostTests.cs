using Failover.Hosting;
using Failover.Operations;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Failover.Tests.Hosting;

/// <summary>A host that is stopped, disposed of or called while it is starting or stopping.</summary>
public sealed class InterruptedHostTests : IDisposable
{
    private const int Listening = 3000;

    private readonly LogRecorder _logs = new();
    private readonly ServiceScript _script = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose() => _logs.Dispose();

    [Fact]
    public async Task Commands_fail_at_once_after_the_session_has_stopped()
    {
        await using var cluster = CreateCluster();
        await cluster.StartAsync();
        var host = (await cluster.WaitForLeaderAsync("orders")).Host;

        await host.Services.GetRequiredService<FailoverHostedService>().StoppingAsync(Token);

        await AssertUnavailableAsync(host);
    }

    [Fact]
    public async Task Commands_work_while_a_leader_service_is_stopping()
    {
        var mayEnd = new TaskCompletionSource();
        _script.Body = (_, _) => mayEnd.Task;
        await using var cluster = CreateCluster();
        await cluster.StartAsync();
        await _script.NextAsync();

        var stopping = cluster["n1"].Host.Services.GetRequiredService<FailoverHostedService>().StoppingAsync(Token);

        Assert.Equal(OperatorOutcome.Done, (await PauseAsync(cluster["n1"].Host)).Outcome);
        mayEnd.SetResult();
        await stopping.SoonAsync();
    }

    [Fact]
    public async Task Commands_fail_at_once_after_a_failed_start()
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Services.AddFailover().AddElection("orders").AddLeadershipHandler<RecordingHandler>("orders");
        builder.Services.UseClusterOfOne().AddScoped<RecordingHandler>(_ => throw new IOException("denied"));
        using var host = builder.Build();

        await Assert.ThrowsAsync<IOException>(() => host.StartAsync(Token));

        await AssertUnavailableAsync(host);
    }

    [Fact]
    public async Task A_host_that_is_stopped_while_it_starts_leads_nothing_and_frees_its_port()
    {
        await using var cluster = CreateCluster(candidate: "a");
        await cluster.StartAsync();
        var stops = 0;
        _logs.Logged += record =>
        {
            if (record.Id.Id == Listening && Interlocked.Increment(ref stops) == 1)
            {
                cluster["a"].Host.StopAsync(CancellationToken.None).GetAwaiter().GetResult();
            }
        };
        await Task.Run(() => cluster.JoinAsync("a"), Token).SoonAsync();
        using var stopped = cluster["a"].Host;

        await cluster.JoinAsync("a").SoonAsync();

        Assert.Equal(1, (await cluster.WaitForLeaderAsync("orders")).Election("orders").Leadership!.Term);
    }

    [Fact]
    public async Task A_promotion_during_the_disposal_of_the_container_is_no_failure()
    {
        var harness = Harness.Create(builder => builder.AddLeaderService<ScriptedService>(Harness.Election));
        await harness.DisposeAsync();

        harness.Elect(term: 1);

        await harness.Orders.Runners.Single().Idle.SoonAsync();
        Assert.Equal("shutdown", await harness.Driver.NextAsync());
        Assert.DoesNotContain(harness.Logs.Entries, entry => entry.Id is 1202 or 1210);
    }

    private static Task<OperatorResult> PauseAsync(IHost host) => host.Services.GetRequiredService<IFailoverOperations>()
        .ExecuteAsync(new OperatorCommand.PauseElection("orders", null, new OperatorNote("ann", "maintenance", "key")), Token).SoonAsync();

    private static async Task AssertUnavailableAsync(IHost host)
    {
        var election = host.Services.GetRequiredService<ILeaderElection>();
        await Assert.ThrowsAsync<FailoverException>(() => election.HandOverAsync(null, Token).SoonAsync());
        Assert.Equal(OperatorOutcome.Unavailable, (await PauseAsync(host)).Outcome);
    }

    private TestCluster CreateCluster(string candidate = "n1") => new(
        1,
        failover => failover.AddElection("orders").AddLeaderService<ScriptedService>("orders")
            .Services.AddSingleton(_script).AddSingleton<ILoggerProvider>(_logs),
        options =>
        {
            TolerantTimings.Apply(options);
            options.Candidate = options.Member == candidate;
        });
}
