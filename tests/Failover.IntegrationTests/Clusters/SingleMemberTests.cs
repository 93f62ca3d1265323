using Failover.Testing;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Failover.IntegrationTests.Clusters;

/// <summary>An application runs alone in a test, whatever cluster its settings name.</summary>
public sealed class SingleMemberTests
{
    [Theory]
    [InlineData("Members:n1")]
    [InlineData("Join:0")]
    public async Task A_single_member_leads_without_the_configured_voters(string key)
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Configuration.AddInMemoryCollection([KeyValuePair.Create<string, string?>($"Failover:{key}", "127.0.0.1:1")]);
        builder.Services.AddFailover(builder.Configuration.GetSection("Failover")).AddElection("desk");
        builder.Services.UseClusterOfOne();
        using var host = builder.Build();
        await host.StartAsync(TestContext.Current.CancellationToken);

        var leadership = await host.Services.GetRequiredService<ILeaderElectionFactory>().Get("desk")
            .WaitForLeadershipAsync(TestContext.Current.CancellationToken)
            .WaitAsync(TimeSpan.FromMinutes(1), TimeProvider.System, TestContext.Current.CancellationToken);

        Assert.Equal(1, leadership.Term);
        await host.StopAsync(TestContext.Current.CancellationToken);
    }
}
