using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using System.Text.Json.Nodes;
using Failover.Chaos.Hook;
using TaskDispatch;
using TaskDispatch.Cluster;
using TaskDispatch.Records;

namespace Failover.Chaos.Operators;

/// <summary>Sends commands to a member's management API. Thread-safe, but each command must be used by one thread at a time.</summary>
internal sealed class OperatorClient(DispatchCluster cluster)
{
    private const string KeyHeader = "Idempotency-Key";

    public static void Sign(HttpRequestMessage request, string actor) => request.Headers.Add(OperatorAuthentication.Header, actor);

    /// <summary>Whether an exception means that no response arrived.</summary>
    public static bool IsNoResponse(Exception error) =>
        error is HttpRequestException or TaskCanceledException or IOException or JsonException;

    /// <summary>Returns a member's view of the election, or null if it is unavailable.</summary>
    public Task<JsonObject?> GetElectionAsync(string member, string actor) =>
        GetAsync(member, actor, $"elections/{TaskDispatchOptions.Election}");

    /// <summary>Returns a member's view of the cluster, or null if it is unavailable.</summary>
    public Task<JsonObject?> GetClusterAsync(string member, string actor) => GetAsync(member, actor, "status");

    /// <summary>
    /// Sends or retries a command with its key, records the final outcome if it is now known, and returns the outcome of this attempt.
    /// Throws <see cref="InvalidOperationException"/> if the API does not accept the test's commands at all.
    /// </summary>
    public async Task<(string Outcome, string Message)> SendAsync(OperatorCall call, string member)
    {
        if (call.Attempts++ == 0)
        {
            call.InvokedNanoseconds = BootClock.NowNanoseconds;
        }

        var (outcome, message) = await PostAsync(call, member);

        // "Unavailable" applies only to this attempt. An earlier attempt may have succeeded.
        if (call.Outcome is null && outcome != OutcomeNames.Unknown && (outcome != OutcomeNames.Unavailable || call.Attempts == 1))
        {
            (call.Outcome, call.Message, call.ReturnedNanoseconds) = (outcome, message, BootClock.NowNanoseconds);
        }

        return (outcome, message);
    }

    private async Task<JsonObject?> GetAsync(string member, string actor, string path)
    {
        try
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, $"failover/{path}");
            Sign(request, actor);
            using var response = await cluster.Http(member).SendAsync(request);
            return response.IsSuccessStatusCode ? await response.Content.ReadFromJsonAsync<JsonObject>() : null;
        }
        catch (Exception error) when (IsNoResponse(error))
        {
            return null;
        }
    }

    private async Task<(string Outcome, string Message)> PostAsync(OperatorCall call, string member)
    {
        var about = call.Subject is null ? $"elections/{TaskDispatchOptions.Election}" : $"members/{call.Subject}";
        using var request = new HttpRequestMessage(HttpMethod.Post, $"failover/{about}/{call.Verb}");
        Sign(request, call.Actor);
        request.Headers.Add(KeyHeader, call.Key);
        var body = call.Body.DeepClone().AsObject();
        body["reason"] = call.Key;
        request.Content = JsonContent.Create(body);
        try
        {
            using var response = await cluster.Http(member).SendAsync(request);
            var text = await response.Content.ReadAsStringAsync();
            if (response.StatusCode is HttpStatusCode.Forbidden or HttpStatusCode.Unauthorized or HttpStatusCode.BadRequest)
            {
                throw new InvalidOperationException($"{call} returned {(int)response.StatusCode}: {text}");
            }

            var content = JsonNode.Parse(text)?.AsObject();
            return ((string?)content?["outcome"] ?? OutcomeNames.Unknown, (string?)content?["message"] ?? (string?)content?["detail"] ?? "");
        }
        catch (HttpRequestException error) when (error.InnerException is SocketException { SocketErrorCode: SocketError.ConnectionRefused })
        {
            return (OutcomeNames.Unavailable, "refused");
        }
        catch (Exception error) when (IsNoResponse(error))
        {
            return (OutcomeNames.Unknown, error.Message);
        }
    }
}
