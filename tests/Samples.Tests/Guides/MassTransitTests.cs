using Failover;
using MassTransit;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Samples.Tests.Docs;

namespace Samples.Tests.Guides;

/// <summary>The recipe for MassTransit in <c>docs/guides/hosted-services.md</c>. Each member has its own in-memory transport.</summary>
public sealed class MassTransitTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Without_the_recipe_the_application_ships_in_sequence_and_retries(bool hasDefinition)
    {
        await using var scenario = new ExistingBusScenario(hasDefinition, brokerPort: null);

        await scenario.RunWithoutRecipeAsync();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_recipe_keeps_the_queue_the_retries_the_limit_the_outbox_and_the_other_consumers(bool hasDefinition)
    {
        await using var scenario = new ExistingBusScenario(hasDefinition, brokerPort: null);

        await scenario.RunWithRecipeAsync();
    }

    [Fact]
    public async Task Only_the_leader_consumes_and_the_standby_stays_ready_and_eligible()
    {
        using var work = new WorkLog();
        var page = new DocsPage(
            "docs/guides/hosted-services.md",
            edit: code => Shipper.InsertInto(code)
                .Replace("UsingRabbitMq", "UsingInMemory", StringComparison.Ordinal)
                .Replace(".AddElection(", ".UseHealthChecks().AddElection(", StringComparison.Ordinal));
        await using var cluster = new RecipeCluster(
            page.LoadApplication("AddMassTransit("),
            services =>
            {
                // MassTransit would otherwise report its usage to its vendor.
                services.Configure<UsageTelemetryOptions>(telemetry => telemetry.Enabled = false);

                // Without a grace period, a bus that is still starting would make its member ineligible.
                services.Configure<MassTransitHostOptions>(host => host.WaitUntilStarted = true);
                services.AddSingleton(work);
                services.Configure<FailoverOptions>(options => options.UnhealthyGracePeriod = TimeSpan.Zero);
            });

        await cluster.RunTermsAsync(async (leader, standby, term) =>
        {
            if (term == 1)
            {
                // MassTransit completes its start before it updates its health, so a member's first check can still log an error.
                Assert.All(cluster.Errors, error => Assert.Contains("masstransit-bus", error, StringComparison.Ordinal));
                leader.Log.Clear();
                standby.Log.Clear();
            }

            await Shipper.PublishAsync(leader, term);
            Assert.Equal(leader.Name, await work.WaitForCompletionAsync(term));

            Assert.False(Shipper.IsConnectedTo(standby.Get<IBusControl>()));
            await Eventually.TrueAsync($"{standby.Name} is not ready", async () =>
            {
                var readiness = await standby.Get<HealthCheckService>().CheckHealthAsync(check => check.Tags.Contains("ready"), Token);
                return readiness.Status == HealthStatus.Healthy;
            });
        });
    }
}
