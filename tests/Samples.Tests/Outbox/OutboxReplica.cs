using System.Collections.Concurrent;
using System.Net;
using System.Text.Json.Nodes;
using Failover.Testing;

namespace Samples.Tests.Outbox;

/// <summary>One process of the Outbox sample, in the environment Production. As in the README, it is its own receiver.</summary>
internal sealed class OutboxReplica : IAsyncDisposable
{
    private readonly TempDirectory _folder = new();
    private readonly ReservedPort _port = new();
    private readonly ConcurrentQueue<string> _output = [];

    public OutboxReplica(string name, IEnumerable<string> settings, IReadOnlyDictionary<string, string>? environment = null)
    {
        var url = $"http://127.0.0.1:{_port.Number}";
        Http = new HttpClient { BaseAddress = new Uri(url) };
        Process = MemberProcess.Start(
            name,
            RunningSample.PathOf("Outbox"),
            [$"--urls={url}", $"--Receiver={url}/shipments", $"--contentRoot={_folder}", "--environment=Production", .. settings],
            _output.Enqueue,
            new()
            {
                // ASP.NET Core would otherwise keep its data protection keys in the user's profile.
                Environment = new Dictionary<string, string>(environment ?? new Dictionary<string, string>())
                {
                    ["LOCALAPPDATA"] = _folder.FullName,
                },
            });
    }

    public string Name => Process.Name;

    public MemberProcess Process { get; }

    public HttpClient Http { get; }

    /// <summary>The log so far, without stack traces.</summary>
    public string Output => string.Join('\n', _output.Where(line => !line.StartsWith("   ", StringComparison.Ordinal)));

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public bool HasLogged(string text) => _output.Any(line => line.Contains(text, StringComparison.Ordinal));

    public Task WaitForLogAsync(string text) => Eventually.TrueAsync(() => HasLogged(text), () => Output);

    /// <summary>A start is CPU-bound, and can take over a minute while other tests run their clusters.</summary>
    public Task WaitForStartAsync() =>
        Eventually.TrueAsync($"{Name} has not started", () => Task.FromResult(HasLogged("Application started")), 3 * Eventually.Limit);

    /// <summary>Returns the id of the acknowledged order, or null if the request failed.</summary>
    public async Task<Guid?> TryOrderAsync(CancellationToken cancellationToken)
    {
        try
        {
            using var response = await Http.PostAsJsonAsync("/orders", new { product = "tea", quantity = 2 }, cancellationToken);
            return response.StatusCode == HttpStatusCode.Created
                ? (Guid)(await response.Content.ReadFromJsonAsync<JsonNode>(cancellationToken))!["id"]!
                : null;
        }
        catch (Exception error) when (error is HttpRequestException or OperationCanceledException)
        {
            return null;
        }
    }

    public async Task<int> CountShipmentsAsync(Guid order) =>
        (int)(await Http.GetFromJsonAsync<JsonNode>($"/orders/{order}", Token))!["shipments"]!;

    public async Task<HttpStatusCode> GetStatusAsync(string path)
    {
        using var response = await Http.GetAsync(path, Token);
        return response.StatusCode;
    }

    public async ValueTask DisposeAsync()
    {
        await Process.DisposeAsync();
        Http.Dispose();
        _port.Dispose();
        _folder.Dispose();
    }
}
