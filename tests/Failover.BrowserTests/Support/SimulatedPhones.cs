using System.Collections.Concurrent;
using System.Text.Json.Nodes;

namespace Failover.BrowserTests.Support;

/// <summary>Phones without a browser. Each joins the lesson, keeps its event stream open, and acts on the state that it received.</summary>
internal sealed class SimulatedPhones(string address) : IAsyncDisposable
{
    /// <summary>Students do not all vote at the same moment.</summary>
    private static readonly TimeSpan VoteSpacing = TimeSpan.FromMilliseconds(25);

    private readonly HttpClient _http = new() { BaseAddress = new Uri(address) };
    private readonly CancellationTokenSource _stop = new();
    private readonly List<string> _phones = [];
    private readonly List<Task> _streams = [];
    private readonly ConcurrentDictionary<string, string> _states = new();

    public int Count => _phones.Count;

    public async Task JoinAsync(string code, int count)
    {
        for (var i = 0; i < count; i++)
        {
            using var response = await _http.PostAsJsonAsync("join", new { code }, _stop.Token);
            var phone = (string)(await response.Content.ReadFromJsonAsync<JsonNode>(_stop.Token))!["phone"]!;
            _phones.Add(phone);
            _streams.Add(ListenAsync(phone));
        }
    }

    /// <summary>Waits until each phone shows an experiment's question, and answers it. Two in five answer yes.</summary>
    public Task PredictAsync(string key) => Task.WhenAll(_phones.Select(async (phone, index) =>
    {
        await Eventually.TrueAsync(
            $"a phone shows the question of {key}",
            () => Task.FromResult(LessonOf(phone) is { } shown && (string?)shown["key"] == key && (bool)shown["isOpen"]!));
        if ((bool)LessonOf(phone)!["isYesOrNo"]!)
        {
            await PostAsync("predict", new { phone, key, isYes = index % 5 < 2 });
            return;
        }

        await PostAsync("predict", new { phone, key, mode = "automatic", guess = index % 7 % 3 });
        await PostAsync("predict", new { phone, key, mode = "approval", guess = 3 - (index % 5 % 2) });
    }));

    /// <summary>Lets each phone that shows an open request vote on it, unless it already has.</summary>
    /// <param name="choose">Maps a phone's index to <c>approve</c>, <c>reject</c> or <c>wait</c>.</param>
    public Task VoteAsync(Func<int, string> choose) => Task.WhenAll(_phones.Select(async (phone, index) =>
    {
        var state = JsonNode.Parse(_states[phone])!;
        if (state["lesson"]!["columns"]![1]!["request"] is { } open && state["own"]!["columns"]![1]!["vote"] is null)
        {
            await Task.Delay(VoteSpacing * index, TimeProvider.System, _stop.Token);
            var (request, revision) = ((long)open["number"]!, (int)open["revision"]!);
            var (approves, waits) = (choose(index) == "approve", choose(index) == "wait");
            await PostAsync("vote", new { phone, mode = "approval", request, revision, approves, waits });
        }
    }));

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await Task.WhenAll(_streams).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _http.Dispose();
        _stop.Dispose();
    }

    private JsonNode? LessonOf(string phone) => _states.TryGetValue(phone, out var state) ? JsonNode.Parse(state)!["lesson"] : null;

    /// <summary>A vote can be too late, but the server must not fail.</summary>
    private async Task PostAsync(string path, object body)
    {
        using var response = await _http.PostAsJsonAsync(path, body, _stop.Token);
        Assert.InRange((int)response.StatusCode, 200, 499);
    }

    private async Task ListenAsync(string phone)
    {
        using var events = new StreamReader(await _http.GetStreamAsync(new Uri($"events?phone={phone}", UriKind.Relative), _stop.Token));
        while (await events.ReadLineAsync(_stop.Token) is { } line)
        {
            if (line.Length > 0)
            {
                _states[phone] = line["data: ".Length..];
            }
        }
    }
}
