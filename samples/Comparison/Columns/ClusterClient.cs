using System.Net.Http.Headers;
using System.Text.Json;
using TaskDispatch.Cluster;

namespace Comparison.Columns;

/// <summary>Calls a cluster's management API through any member that responds, as the CLI does.</summary>
internal sealed class ClusterClient(DispatchCluster cluster, Func<string, bool> isReachable) : IDisposable
{
    private static readonly TimeSpan StatusTimeout = TimeSpan.FromMilliseconds(500);

    private readonly HttpClient _http = new(MemberConnection.CreateHandler()) { Timeout = TimeSpan.FromSeconds(12) };

    /// <summary>Returns the status of each member that responds, the most up-to-date first.</summary>
    public async Task<IReadOnlyList<JsonElement>> StatusAsync(CancellationToken cancellationToken)
    {
        var responses = await Task.WhenAll(
            cluster.Running
                .Where(isReachable)
                .Select(name => ReadStatusAsync(_http, cluster.HttpAddress(name), StatusTimeout, cancellationToken)));
        return
        [
            .. responses
                .OfType<JsonElement>()
                .OrderByDescending(response => response.GetProperty("hasSession").GetBoolean())
                .ThenByDescending(response => response.GetProperty("index").GetInt64()),
        ];
    }

    /// <summary>Approves or rejects a promotion request.</summary>
    public Task<Decision> DecideAsync(string action, long request, int revision, string reason, CancellationToken cancellationToken) =>
        ExecuteAsync(action, new { request, revision, reason }, cancellationToken);

    /// <summary>Promotes a member without a request.</summary>
    public Task<Decision> PromoteAsync(string member, long term, string reason, CancellationToken cancellationToken) =>
        ExecuteAsync("promote", new { candidate = member, expectedTerm = term, reason }, cancellationToken);

    /// <summary>Hands the leadership over to another member.</summary>
    public Task<Decision> HandOverAsync(long term, string reason, CancellationToken cancellationToken) =>
        ExecuteAsync("hand-over", new { expectedTerm = term, reason }, cancellationToken);

    /// <summary>Sets an election's policy. Even an unchanged policy resets the count of recent promotions.</summary>
    public Task<Decision> SetPolicyAsync(JsonElement policy, string reason, CancellationToken cancellationToken) =>
        ExecuteAsync("policy", new { policy, reason }, cancellationToken);

    private async Task<Decision> ExecuteAsync<T>(string action, T command, CancellationToken cancellationToken)
    {
        // Send the same idempotency key to every member, so that the command takes effect once.
        var key = Guid.NewGuid().ToString("N");
        var last = new Decision(false, "no member responds");
        foreach (var name in cluster.Running.Where(isReachable))
        {
            try
            {
                using var message = new HttpRequestMessage(
                    HttpMethod.Post,
                    new Uri(cluster.HttpAddress(name), $"/failover/elections/{TaskDispatch.TaskDispatchOptions.Election}/{action}"))
                {
                    Content = JsonContent.Create(command, MediaTypeHeaderValue.Parse("application/json")),
                };
                message.Headers.Add("Idempotency-Key", key);
                using var response = await _http.SendAsync(message, cancellationToken);
                var body = await response.Content.ReadFromJsonAsync<JsonElement>(cancellationToken);
                last = new Decision(
                    response.IsSuccessStatusCode,
                    Text(body, response.IsSuccessStatusCode ? "message" : "detail") ?? response.StatusCode.ToString());
                if (response.IsSuccessStatusCode || (int)response.StatusCode < 500)
                {
                    return last;
                }
            }
            catch (Exception error) when (IsNetwork(error, cancellationToken))
            {
                last = new Decision(false, error.Message);
            }
        }

        return last;
    }

    /// <summary>Returns one member's status, or null on any network error, because the member may be exiting.</summary>
    public static async Task<JsonElement?> ReadStatusAsync(HttpClient http, Uri member, TimeSpan timeout, CancellationToken cancellationToken)
    {
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        patience.CancelAfter(timeout);
        try
        {
            return await http.GetFromJsonAsync<JsonElement>(new Uri(member, "/failover/status"), patience.Token);
        }
        catch (Exception error) when (IsNetwork(error, cancellationToken))
        {
            return null;
        }
    }

    public void Dispose() => _http.Dispose();

    private static string? Text(JsonElement body, string name) =>
        body.ValueKind == JsonValueKind.Object && body.TryGetProperty(name, out var value) && value.ValueKind == JsonValueKind.String
            ? value.GetString()
            : null;

    // A member that is killed during a response causes an IOException.
    private static bool IsNetwork(Exception error, CancellationToken cancellationToken) =>
        error is HttpRequestException or IOException or JsonException or NotSupportedException
        || (error is OperationCanceledException && !cancellationToken.IsCancellationRequested);
}
