using System.Collections.Concurrent;
using System.Text.Json;
using System.Text.Json.Nodes;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Failover.BrowserTests.Support;

/// <summary>A process of <c>failover serve</c> with a token for each user, and an application that joins it with one election.</summary>
public sealed class ServedVoter : IAsyncLifetime
{
    public const string Viewer = "victor";
    public const string MarkupName = "<img src=x onerror=alert(1)> & Zoë";

    public static readonly string LongName = new('W', 200);

    private static readonly string[] Users = ["alice", "bob", MarkupName, LongName, Viewer];

    private readonly TempDirectory _folder = new();
    private readonly ReservedPort _clusterPort = new();
    private readonly ReservedPort _httpPort = new();
    private readonly ConcurrentQueue<string> _output = new();
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false });
    private MemberProcess? _process;
    private IHost? _application;

    public string Address => $"http://127.0.0.1:{_httpPort.Number}";

    public static string TokenOf(string user) => $"the-token-of-user-{Array.IndexOf(Users, user)}";

    public async ValueTask InitializeAsync()
    {
        var settings = _folder.PathOf("settings.json");
        var tokens = new Dictionary<string, Dictionary<string, string>>
        {
            ["Operators"] = Users.Except([Viewer]).ToDictionary(user => user, TokenOf),
            ["Viewers"] = new() { [Viewer] = TokenOf(Viewer) },
        };
        await File.WriteAllTextAsync(settings, JsonSerializer.Serialize(tokens));
        var output = new DirectoryInfo(AppContext.BaseDirectory);
        _process = MemberProcess.Start(
            "n1",
            Path.Combine(output.Parent!.Parent!.FullName, "Failover.Cli", output.Name, "Failover.Cli.dll"),
            [
                "serve", "--member", "n1", "--members", $"n1=127.0.0.1:{_clusterPort.Number}", "--data", _folder.PathOf("data"),
                "--http", Address, "--settings", settings, "--Failover:LeaseDuration=00:00:10",
            ],
            _output.Enqueue);
        _http.DefaultRequestHeaders.Authorization = new("Bearer", TokenOf(Viewer));
        await Eventually.TrueAsync("failover serve has no session", HasSessionAsync);

        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Services.AddFailover(options =>
        {
            TolerantTimings.Apply(options);
            options.Member = "app";
            options.Join.Add($"127.0.0.1:{_clusterPort.Number}");
        }).AddElection("dispatcher");
        _application = builder.Build();
        await _application.StartAsync();
        await Eventually.TrueAsync(
            "the election has no leader", async () => (await ReadAsync("elections")).AsArray().FirstOrDefault()?["leader"] is not null);
    }

    public async ValueTask DisposeAsync()
    {
        if (_application is not null)
        {
            await _application.StopAsync();
            _application.Dispose();
        }

        if (_process is not null)
        {
            await _process.DisposeAsync();
        }

        _http.Dispose();
        _httpPort.Dispose();
        _clusterPort.Dispose();
        _folder.Dispose();
    }

    /// <summary>Returns the actors of the audit records that have a reason.</summary>
    public async Task<string[]> ActorsAsync(string reason) =>
    [
        .. (await ReadAsync("audit?limit=1000")).AsArray()
            .Where(record => (string?)record!["reason"] == reason)
            .Select(record => (string)record!["actor"]!),
    ];

    private async Task<bool> HasSessionAsync()
    {
        Assert.False(_process!.HasExited, string.Join(Environment.NewLine, _output));
        try
        {
            return (bool)(await ReadAsync("status"))["hasSession"]!;
        }
        catch (HttpRequestException)
        {
            // The process is still starting.
            return false;
        }
    }

    private async Task<JsonNode> ReadAsync(string path) =>
        (await _http.GetFromJsonAsync<JsonNode>($"{Address}/failover/{path}", TestContext.Current.CancellationToken))!;
}
