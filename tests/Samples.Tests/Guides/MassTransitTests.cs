using System.Collections.Concurrent;
using MassTransit;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Samples.Tests.Docs;

namespace Samples.Tests.Guides;

/// <summary>The recipe for MassTransit in <c>docs/guides/hosted-services.md</c>. Each member has its own in-memory transport.</summary>
public sealed class MassTransitTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Only_the_leader_consumes_and_the_standby_stays_ready_and_eligible()
    {
        await using var cluster = new RecipeCluster(
            new DocsPage("docs/guides/hosted-services.md").LoadApplication("AddMassTransit("),
            services =>
            {
                // MassTransit would otherwise report its usage to its vendor.
                services.Configure<UsageTelemetryOptions>(telemetry => telemetry.Enabled = false);
                services.AddSingleton(new ConcurrentQueue<Order>());
                services.AddFailover(options => options.UnhealthyGracePeriod = TimeSpan.Zero).UseHealthChecks();
            });

        await cluster.RunTermsAsync(async (leader, standby, term) =>
        {
            await Eventually.TrueAsync(
                () => leader.Get<IBusControl>().CheckHealth().Status == BusHealthStatus.Healthy, () => $"{leader.Name} has no running bus");
            await leader.Get<IBus>().Publish(new Order(term), Token).SoonAsync();
            await Eventually.TrueAsync(
                () => leader.Get<ConcurrentQueue<Order>>().Contains(new Order(term)), () => $"{leader.Name} consumed nothing");

            Assert.Equal(BusHealthStatus.Unhealthy, standby.Get<IBusControl>().CheckHealth().Status);
            var readiness = await standby.Get<HealthCheckService>().CheckHealthAsync(check => check.Tags.Contains("ready"), Token);
            Assert.Equal(HealthStatus.Degraded, readiness.Status);
        });
    }

    public sealed record Order(int Number);

    /// <summary>The recipe finds this consumer in the application's assembly.</summary>
    public sealed class Shipper(ConcurrentQueue<Order> shipped) : IConsumer<Order>
    {
        public Task Consume(ConsumeContext<Order> context)
        {
            shipped.Enqueue(context.Message);
            return Task.CompletedTask;
        }
    }
}
