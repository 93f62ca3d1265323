using System.Text;
using System.Text.Json.Nodes;
using Microsoft.Playwright;

namespace Failover.BrowserTests.Outcomes;

/// <summary>Stands between the page and the member, and gives the requests of one submission an <see cref="Ending"/>.</summary>
internal sealed class FaultyConnection(Ending ending)
{
    /// <summary>A member's message ends like this, and the page must not repeat it for a command that may have been executed.</summary>
    private const string NoCoordinator = "no coordinator was reached within 10 s, and nothing was done";

    private int _requests;

    public static Task FailAsync(IRoute route, int status, string outcome, string detail) =>
        route.FulfillAsync(new() { Status = status, Json = new { status, outcome, detail } });

    public static Task FailAsUnavailableAsync(IRoute route) => FailAsync(route, 503, "Unavailable", NoCoordinator);

    /// <summary>Lets the member execute the request, and drops its response.</summary>
    public static async Task LoseResponseAsync(IRoute route)
    {
        await route.FetchAsync();
        await route.AbortAsync();
    }

    public Task HandleAsync(IRoute route)
    {
        var isFirst = ++_requests == 1;
        return ending switch
        {
            Ending.RejectedAtOnce => route.ContinueAsync(new() { PostData = """{"unknownField":1}"""u8.ToArray() }),
            Ending.DryRunWithoutResponse => LoseResponseAsync(route),
            Ending.LaterBatchFails => isFirst ? ExecuteFirstBatchAsync(route) : FailAsUnavailableAsync(route),
            _ when isFirst => LoseResponseAsync(route),
            Ending.LostThenSuccess => route.ContinueAsync(),
            Ending.LostThenUnavailable => FailAsUnavailableAsync(route),
            _ => ConflictAsync(route),
        };
    }

    /// <summary>A balance sends a request for each batch. The member divides a bulk command itself, and sends one response.</summary>
    private static async Task ExecuteFirstBatchAsync(IRoute route)
    {
        var body = JsonNode.Parse(route.Request.PostData!)!;
        if (body["expected"] is not JsonArray expected)
        {
            await route.ContinueAsync();
            return;
        }

        var last = (string)expected[^1]!["election"]!;
        expected.RemoveAt(expected.Count - 1);
        var response = await route.FetchAsync(new() { PostData = Encoding.UTF8.GetBytes(body.ToJsonString()) });
        var result = JsonNode.Parse(await response.TextAsync())!;
        result["results"]!.AsArray().Add(new JsonObject { ["election"] = last, ["outcome"] = "Unavailable", ["message"] = NoCoordinator });
        await route.FulfillAsync(new() { ContentType = "application/json", Body = result.ToJsonString() });
    }

    /// <summary>
    /// With another key, the member treats the retry as it does once it has forgotten the first attempt. The commands that it would
    /// accept twice get a conflict from here.
    /// </summary>
    private static async Task ConflictAsync(IRoute route)
    {
        if (new Uri(route.Request.Url).Segments[^1] is "balance" or "drain" or "move")
        {
            await FailAsync(route, 409, "Conflict", "another command is in progress");
            return;
        }

        await route.ContinueAsync(new()
        {
            Headers = new Dictionary<string, string>(route.Request.Headers) { ["idempotency-key"] = Guid.NewGuid().ToString("N") },
        });
    }
}
