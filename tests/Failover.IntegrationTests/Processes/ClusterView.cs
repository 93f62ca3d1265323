using System.Text.Json.Nodes;
using TaskDispatch.Cluster;

namespace Failover.IntegrationTests.Processes;

/// <summary>The cluster as its members report it.</summary>
internal static class ClusterView
{
    private static readonly TimeSpan HangTimeout = TimeSpan.FromMinutes(5);

    /// <summary>Waits until each queried member reports sessions for exactly these members.</summary>
    public static async Task SeesAsync(
        this HttpClient client, DispatchCluster cluster, IEnumerable<string> queried, IEnumerable<string> members)
    {
        var expected = members.Order(StringComparer.Ordinal).ToArray();
        foreach (var member in queried)
        {
            string[] seen = [];
            var began = TimeProvider.System.GetTimestamp();
            while (!seen.SequenceEqual(expected))
            {
                Assert.True(TimeProvider.System.GetElapsedTime(began) < HangTimeout, $"{member} sees {string.Join(", ", seen)}.");
                await Task.Delay(TimeSpan.FromMilliseconds(50), TimeProvider.System, TestContext.Current.CancellationToken);
                seen = await FindOpenAsync(client, cluster.HttpAddress(member));
            }
        }
    }

    private static async Task<string[]> FindOpenAsync(HttpClient client, Uri member)
    {
        try
        {
            var status = await client.GetFromJsonAsync<JsonNode>(new Uri(member, "failover/status"), TestContext.Current.CancellationToken);
            var members = status!["members"]!.AsArray();
            return status["hasSession"]!.GetValue<bool>() && members.All(other => other!["session"] is not null)
                ? [.. members.Select(other => other!["name"]!.GetValue<string>()).Order(StringComparer.Ordinal)]
                : [];
        }
        catch (Exception error) when (error is HttpRequestException or TaskCanceledException && !TestContext.Current.CancellationToken.IsCancellationRequested)
        {
            // The member is still starting.
            return [];
        }
    }
}
