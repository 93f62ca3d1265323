using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Failover.Tests.Administration;

/// <summary>Only the coordinator sends most notifications, so a receiver that it lacks is reported.</summary>
public sealed class MissingReceiverTests
{
    [Theory]
    [InlineData("w1", true)]
    [InlineData("n1 w1", false)]
    [InlineData("n1", false)]
    [InlineData("", false)]
    public async Task A_member_warns_if_it_has_a_receiver_and_the_coordinator_has_none(string configured, bool isLogged)
    {
        using var logs = new LogRecorder();
        using var port = new ReservedPort();
        await using var cluster = new TestCluster(
            1,
            failover => failover.AddElectionGroup("tenant").Services.AddSingleton<ILoggerProvider>(logs),
            options =>
            {
                TolerantTimings.Apply(options);
                options.Alerts.Webhook = configured.Split(' ').Contains(options.Member) ? $"http://127.0.0.1:{port.Number}/hook" : null;
            });
        await cluster.StartAsync();
        await cluster.JoinAsync("w1");

        // A leadership shows that w1 has received the coordinator's handshake response.
        await cluster["w1"].Groups.JoinAsync("tenant", "acme", TestContext.Current.CancellationToken);
        await cluster.WaitForKeyAsync("tenant", "acme");

        Assert.Equal(isLogged ? 1 : 0, logs.Of(2005).Count());
        Assert.All(logs.Of(2005), warning => Assert.Contains("coordinator n1 has none", warning, StringComparison.Ordinal));
    }
}
