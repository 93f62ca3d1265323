using System.Diagnostics;
using Failover.Testing;

namespace Failover.Benchmarks.Servers;

/// <summary>Three <c>failover serve</c> processes on loopback, without TLS.</summary>
internal sealed class CliVoters(MemberBuild cli, string directory) : IAsyncDisposable
{
    public const int Size = 3;

    private static readonly TimeSpan MaxWaitTime = TimeSpan.FromMinutes(2);

    private readonly ReservedPort[] _clusterPorts = [new(), new(), new()];
    private readonly ReservedPort[] _httpPorts = [new(), new(), new()];
    private readonly List<MemberProcess> _processes = [];

    public MemberBuild Cli => cli;

    public ProcessSurroundings? Surroundings { get; init; }

    /// <summary>Receives the lines that the voters print.</summary>
    public Action<string>? Output { get; init; }

    public IReadOnlyList<MemberProcess> Processes => _processes;

    /// <summary>The cluster addresses, by name.</summary>
    public Dictionary<string, string> Addresses =>
        _clusterPorts.Index().ToDictionary(port => $"n{port.Index}", port => $"127.0.0.1:{port.Item.Number}");

    /// <summary>The management API of the first voter.</summary>
    public string Url => UrlOf(_httpPorts[0]);

    public int[] ProcessIds => [.. _processes.Select(process => process.Id)];

    /// <summary>Starts the voters, and waits until all are ready.</summary>
    public async Task StartAsync()
    {
        var members = string.Join(',', Addresses.Select(voter => $"{voter.Key}={voter.Value}"));
        for (var index = 0; index < Size; index++)
        {
            var name = $"n{index}";
            string[] arguments =
            [
                "serve", "--member", name, "--members", members, "--data", Path.Combine(directory, name),
                "--http", UrlOf(_httpPorts[index]), "--anonymous",
            ];
            _processes.Add(MemberProcess.Start(name, cli.Program, arguments, Output, Surroundings));
        }

        using var client = new HttpClient();
        var began = Stopwatch.GetTimestamp();
        foreach (var port in _httpPorts)
        {
            while (!await IsReadyAsync(client, port))
            {
                if (Stopwatch.GetElapsedTime(began) > MaxWaitTime || _processes.Exists(process => process.HasExited))
                {
                    throw new InvalidOperationException($"The voters of {cli.Name} did not become ready.");
                }

                await Task.Delay(TimeSpan.FromMilliseconds(200), TimeProvider.System);
            }
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var process in _processes)
        {
            await process.DisposeAsync();
        }

        foreach (var port in _clusterPorts.Concat(_httpPorts))
        {
            port.Dispose();
        }
    }

    private static async Task<bool> IsReadyAsync(HttpClient client, ReservedPort port)
    {
        try
        {
            using var response = await client.GetAsync(new Uri($"{UrlOf(port)}/health/ready"));
            return response.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }

    private static string UrlOf(ReservedPort port) => $"http://127.0.0.1:{port.Number}";
}
