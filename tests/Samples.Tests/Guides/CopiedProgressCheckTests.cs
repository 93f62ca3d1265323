using Failover;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Time.Testing;

namespace Samples.Tests.Guides;

/// <summary>The manual of release 1.6.0 detects a hang with a health check. Programs that copied that recipe must keep working.</summary>
public sealed class CopiedProgressCheckTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_leader_that_makes_no_progress_gives_up_all_its_elections_and_keeps_serving()
    {
        await using var cluster = new RecipeCluster(ExistingApplication.With(Build), services =>
        {
            services.AddSingleton<TimeProvider>(new FakeTimeProvider(TimeProvider.System.GetUtcNow()));
            services.Configure<FailoverOptions>(options =>
            {
                options.HealthCheckInterval = TimeSpan.FromMilliseconds(50);
                options.UnhealthyGracePeriod = TimeSpan.FromSeconds(2);
            });
        });
        await cluster.StartAsync();
        await ExistingApplication.AssertUnchangedAsync(cluster.Leader, cluster.Standby);

        Assert.Equal(HealthStatus.Healthy, await CheckProgressAfterAsync(cluster.Standby, seconds: 3_600));
        Assert.Equal(HealthStatus.Healthy, await CheckProgressAfterAsync(cluster.Leader, seconds: 59));
        cluster.Leader.Get<ProgressCheck>().RecordProgress();
        Assert.Equal(HealthStatus.Healthy, await CheckProgressAfterAsync(cluster.Leader, seconds: 59));

        Assert.Equal(HealthStatus.Unhealthy, await CheckProgressAfterAsync(cluster.Leader, seconds: 1));
        using var client = cluster.Leader.Application.GetTestClient();
        Assert.Equal("Healthy", await client.GetStringAsync("/health", Token));

        await cluster.Standby.GetElection("orders").WaitForLeadershipAsync(Token).SoonAsync();
        await cluster.Standby.GetElection(ExistingApplication.Election).WaitForLeadershipAsync(Token).SoonAsync();
        Assert.Equal(HealthStatus.Healthy, await CheckProgressAfterAsync(cluster.Standby, seconds: 59));
    }

    private static async Task<HealthStatus> CheckProgressAfterAsync(RecipeMember member, int seconds)
    {
        ((FakeTimeProvider)member.Get<TimeProvider>()).Advance(TimeSpan.FromSeconds(seconds));
        var result = await member.Get<ProgressCheck>().CheckHealthAsync(new HealthCheckContext(), Token);
        return result.Status;
    }

    private static WebApplication Build(WebApplicationBuilder builder)
    {
        builder.Services.TryAddSingleton(TimeProvider.System);
        builder.Services.AddSingleton<ProgressCheck>();
        builder.Services.AddHealthChecks().AddCheck<ProgressCheck>("orders-progress", tags: ["progress"]);
        builder.Services.AddFailover(builder.Configuration.GetSection("Failover"))
            .AddElection("orders")
            .UseHealthChecks("progress");

        var app = builder.Build();

        // Without a filter, your endpoint would acquire the new check, and fail on a replica that can still serve requests.
        app.MapHealthChecks("/health", new()
        {
            Predicate = check => !check.Tags.Overlaps(["progress", "failover"]) || check.Name == "failover-key-sources",
        });
        return app;
    }

    private sealed class ProgressCheck([FromKeyedServices("orders")] ILeaderElection election, TimeProvider time) : IHealthCheck
    {
        private long _lastProgress = time.GetTimestamp();

        public void RecordProgress() => Volatile.Write(ref _lastProgress, time.GetTimestamp());

        public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken)
        {
            // A standby must pass, or it could never be promoted.
            if (!election.IsLeader)
            {
                RecordProgress();
            }

            var isWorking = time.GetElapsedTime(Volatile.Read(ref _lastProgress)) < TimeSpan.FromSeconds(60);
            return Task.FromResult(isWorking ? HealthCheckResult.Healthy() : HealthCheckResult.Unhealthy("no progress for 60 s"));
        }
    }
}
