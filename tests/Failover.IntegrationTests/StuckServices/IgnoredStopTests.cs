using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Failover.IntegrationTests.StuckServices;

/// <summary>A service fails under StopHost, but its host does not stop. Like a Main with its own loop, the kit ignores the request.</summary>
public sealed class IgnoredStopTests
{
    private const string Election = "export";

    [Theory]
    [InlineData("n1", false)]
    [InlineData("n1", true)]
    [InlineData("a", true)]
    public async Task The_member_resigns_and_keeps_its_session_even_as_the_coordinator(string failing, bool callbackBlocks)
    {
        using var logs = new LogRecorder();
        var work = new Work();
        await using var cluster = CreateCluster(work, logs, failing);
        await cluster.StartAsync();
        await cluster.JoinAsync("a");
        var leader = await cluster.WaitForLeaderAsync(Election);
        await cluster.JoinAsync("b");
        if (callbackBlocks)
        {
            leader.Host.Services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping
                .Register(() => SpinWait.SpinUntil(() => work.Successor.Task.IsCompleted, Eventually.Limit));
        }

        work.Fails.SetResult();

        Assert.Equal("b", await work.Successor.Task.SoonAsync());
        await logs.WaitForAsync(1217);
        var election = cluster["b"].Operations().FindElection(Election)!;
        Assert.Equal(VacancyCause.ServiceFailed, election.Cause);
        Assert.Single(election.Quarantined);
        Assert.True(leader.Operations().Status.HasSession);
    }

    private static TestCluster CreateCluster(Work work, LogRecorder logs, string failing) => new(
        1,
        failover => failover
            .AddElection(Election, election => election.ServiceFailureAction = ServiceFailureAction.StopHost)
            .AddLeaderService<Export>(Election).Services
            .AddSingleton(work)
            .AddSingleton<ILoggerProvider>(logs)
            .Configure<HostOptions>(host => host.ShutdownTimeout = TimeSpan.FromSeconds(5)),
        options =>
        {
            TolerantTimings.Apply(options);
            options.Candidate = options.Member == failing || options.Member == "b";
        });

    private sealed class Work
    {
        public TaskCompletionSource Fails { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource<string> Successor { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }

    private sealed class Export(Work work, IFailoverCluster cluster) : LeaderService
    {
        protected internal override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
        {
            if (leadership.Term == 1)
            {
                await work.Fails.Task.WaitAsync(lost);
                throw new IOException("denied");
            }

            work.Successor.TrySetResult(cluster.Member);
        }
    }
}
