using System.Text.Json;
using Failover.Administration;
using Failover.Diagnostics;
using Failover.Testing;

namespace Failover.Tests.Administration;

[Collection<RunsAlone>]
public sealed class HungFollowerAlertTests
{
    private const string Taken = "200 OK\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";

    [Fact]
    public async Task A_crash_that_cannot_be_committed_because_the_other_follower_hangs_is_reported()
    {
        await using var webhook = new CannedServer(null, [.. Enumerable.Repeat(Taken, 50)]);
        await using var cluster = new TestCluster(3, _ => { }, options =>
        {
            TolerantTimings.ApplyWithStableCoordinator(options);
            (options.Alerts.Webhook, options.Alerts.NobodyLeadsFor) = ($"http://{webhook.Authority}/hook", TimeSpan.FromSeconds(5));
        });
        await cluster.StartAsync();
        await Eventually.TrueAsync(() => cluster.Running.All(member => member.Operations().Status.Voters is { Down.Count: 0 }));
        var coordinator = cluster[cluster["n1"].Coordinator!];
        var recovered = new TaskCompletionSource();
        Alert alert;
        try
        {
            Failpoints.Reached = step =>
            {
                if (step == Failpoint.EntriesReceived)
                {
                    recovered.Task.GetAwaiter().GetResult();
                }
            };
            var crash = cluster.CrashAsync(cluster.Names.First(name => name != coordinator.Name));

            alert = await ReceiveAsync(webhook, one => one.Text.Contains("unable to commit", StringComparison.Ordinal)).SoonAsync();
            Assert.Equal((Alert.NoMajority, coordinator.Name), (alert.Event, alert.Member));
            Assert.True(coordinator.Operations().Status.HasSession);
            recovered.SetResult();
            await crash;
        }
        finally
        {
            Failpoints.Reached = null;
            recovered.TrySetResult();
        }

        var over = await ReceiveAsync(webhook, one => one.Ends?.Contains(alert.Id) == true).SoonAsync();
        Assert.EndsWith("can commit changes again.", over.Text, StringComparison.Ordinal);
    }

    /// <summary>Skips the startup checks, and the alerts of a cluster that was slow to form.</summary>
    private static async Task<Alert> ReceiveAsync(CannedServer webhook, Func<Alert, bool> isWanted)
    {
        while (true)
        {
            if ((await webhook.NextAsync()).Split("\r\n\r\n") is [_, var body]
                && JsonSerializer.Deserialize(body, AlertJson.Default.Alert) is { } alert && isWanted(alert))
            {
                return alert;
            }
        }
    }
}
