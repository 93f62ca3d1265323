using System.Collections.Concurrent;
using System.Net;
using System.Text.Json.Nodes;
using Failover.Testing;

namespace Samples.Tests.Outbox;

/// <summary><c>failover serve</c> processes, and an operator's view of the election <c>outbox</c> through the first one.</summary>
internal sealed class OutboxVoters : IAsyncDisposable
{
    private const string Election = "/failover/elections/outbox";

    private readonly TempDirectory _folder = new();
    private readonly List<ReservedPort> _ports = [];
    private readonly List<MemberProcess> _processes = [];
    private readonly ConcurrentQueue<string> _output = [];
    private readonly HttpClient _http = new();

    public OutboxVoters(int count, string webhook, IReadOnlyDictionary<string, string> environment)
    {
        Join = string.Join(',', Enumerable.Range(1, count).Select(number => $"n{number}=127.0.0.1:{Reserve()}"));

        // The test's working directory has the appsettings.json of another sample.
        var surroundings = new ProcessSurroundings { Launcher = ["env", $"--chdir={_folder}"], Environment = environment };
        for (var number = 1; number <= count; number++)
        {
            var name = $"n{number}";
            var url = $"http://127.0.0.1:{Reserve()}";
            _http.BaseAddress ??= new Uri(url);
            string[] arguments =
            [
                "serve", "--member", name, "--members", Join, "--data", _folder.PathOf(name), "--http", url, "--anonymous",
                $"--Failover:Alerts:Webhook={webhook}",
            ];
            _processes.Add(MemberProcess.Start(name, RunningSample.PathOf("Failover.Cli"), arguments, _output.Enqueue, surroundings));
        }
    }

    public string Join { get; }

    public string Output => string.Join('\n', _output);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <summary>Returns the election's status, or null while the voter or the election is starting.</summary>
    public async Task<JsonNode?> ReadElectionAsync()
    {
        try
        {
            return await _http.GetFromJsonAsync<JsonNode>(Election, Token);
        }
        catch (HttpRequestException)
        {
            return null;
        }
    }

    /// <summary>Returns whether a request was open, and was approved before its revision changed.</summary>
    public async Task<bool> TryApproveAsync()
    {
        if ((await ReadElectionAsync())?["request"] is not { } open)
        {
            return false;
        }

        var approval = new { request = (long)open["number"]!, revision = (int)open["revision"]!, reason = "The test approves." };
        using var response = await _http.PostAsJsonAsync($"{Election}/approve", approval, Token);
        return response.StatusCode == HttpStatusCode.OK;
    }

    public async Task SendTestAlertAsync()
    {
        using var response = await _http.PostAsJsonAsync("/failover/alerts/test", new { }, Token);
        response.EnsureSuccessStatusCode();
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var process in _processes)
        {
            await process.DisposeAsync();
        }

        _ports.ForEach(port => port.Dispose());
        _http.Dispose();
        _folder.Dispose();
    }

    private int Reserve()
    {
        _ports.Add(new ReservedPort());
        return _ports[^1].Number;
    }
}
