using System.Diagnostics;
using System.Text.Json;
using Failover.Operations;
using Failover.Serialization;
using k8s.Models;

namespace Samples.Tests.Deployment;

/// <summary>
/// Runs the pod template of a manifest in network namespaces, with a directory in place of each volume. A pod that is stopped returns at
/// a new address.
/// </summary>
internal sealed class SimulatedStatefulSet(NamedHosts hosts, int maxPods, string manifest = "shop.yaml") : IAsyncDisposable
{
    /// <summary>Prints the response to a GET request for the path $1 with the token $2. HTTP/1.0 rules out a chunked body.</summary>
    private const string HttpGet = """
        exec 3<>/dev/tcp/127.0.0.1/8080 &&
        printf 'GET %s HTTP/1.0\r\nHost: localhost\r\nAuthorization: Bearer %s\r\n\r\n' "$1" "$2" >&3 &&
        cat <&3
        """;

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(2);

    private readonly V1Container _container = Deployments.PodOf(manifest).Containers.Single();
    private readonly TempDirectory _volumes = new();
    private readonly Dictionary<int, RunningSample> _pods = [];

    public IEnumerable<RunningSample> Pods => _pods.Values;

    /// <summary>Arguments for every pod, in addition to the manifest's settings.</summary>
    public string[] Settings { get; init; } = [];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string[] Names => [.. Enumerable.Range(0, maxPods).Select(pod => $"shop-{pod}.shop-members")];

    public string VolumeOf(int pod) => _volumes.PathOf($"data-shop-{pod}");

    /// <summary>Starts pods whose addresses every host knows at once.</summary>
    public void Start(params int[] pods)
    {
        hosts.Name(Names);
        foreach (var pod in pods)
        {
            StartUnannounced(pod);
        }
    }

    /// <summary>Starts a pod, but leaves all DNS caches as they are.</summary>
    public void StartUnannounced(int pod)
    {
        var environment = Deployments.EnvironmentOf(_container, $"shop-{pod}");
        environment["DOTNET_ENVIRONMENT"] = "Production";
        environment["Failover__WarmUp"] = "false";
        environment["AuditTrail__File"] = environment["AuditTrail__File"].Replace("/data", VolumeOf(pod), StringComparison.Ordinal);
        string[] settings = [$"--Failover:DataDirectory={VolumeOf(pod)}", .. Settings];

        // What the images' entry points and working directories provide.
        string[] web = ["--urls=http://*:8080", $"--contentRoot={Path.GetDirectoryName(RunningSample.PathOf("Web"))}"];
        _pods[pod] = _container.Name == "failover"
            ? new RunningSample("Failover.Cli", hosts.On(pod), environment, ["serve", .. _container.Args, .. settings])
            : new RunningSample("Web", hosts.On(pod), environment, [.. web, .. settings]);
    }

    /// <summary>Lets a host's DNS cache expire, so that it knows the current addresses.</summary>
    public void ExpireCache(int host) => hosts.NameOn(host, Names);

    /// <summary>Kills pods.</summary>
    public async Task StopAsync(params int[] pods)
    {
        foreach (var pod in pods)
        {
            _pods.Remove(pod, out var running);
            await running!.DisposeAsync();
            await hosts.MoveAsync(pod);
        }
    }

    /// <summary>Stops a pod gracefully, as <c>kubectl delete</c> does.</summary>
    public async Task DeleteAsync(int pod)
    {
        Assert.True(await _pods[pod].TerminateAsync() == 0, _pods[pod].Output);
        await StopAsync(pod);
    }

    /// <summary>Runs the CLI once in a pod's namespace, as a pasted command would run, and expects it to succeed.</summary>
    public async Task RunAsync(int pod, params string[] arguments)
    {
        var (exitCode, output) = await ExecuteAsync(pod, ["dotnet", RunningSample.PathOf("Failover.Cli"), .. arguments]);
        Assert.True(exitCode == 0, Describe($"failover {string.Join(' ', arguments)}:\n{output}"));
    }

    /// <summary>Runs the manifest's readiness probe.</summary>
    public async Task<bool> IsReadyAsync(int pod) => await GetAsync(pod, _container.ReadinessProbe.HttpGet.Path) is not null;

    /// <summary>Waits as <c>kubectl wait</c> does for the number of ready replicas.</summary>
    public async Task WaitUntilReadyAsync()
    {
        foreach (var pod in _pods.Keys)
        {
            await WaitUntilAsync($"shop-{pod} is ready", () => IsReadyAsync(pod));
        }
    }

    /// <summary>Returns a pod's status, or null if it does not respond or has no session.</summary>
    public async Task<ClusterStatus?> FindStatusAsync(int pod)
    {
        var json = await GetAsync(pod, "/failover/status");
        var status = json is null ? null : JsonSerializer.Deserialize(json, FailoverJson.Default.ClusterStatus);
        return status is { HasSession: true } ? status : null;
    }

    /// <summary>Waits until the pod reports exactly these pods as voters, all of them connected.</summary>
    public Task WaitForVotersAsync(int pod, params int[] voters) => WaitUntilAsync(
        $"shop-{pod} reports the voters {string.Join(", ", voters)}",
        async () => await FindStatusAsync(pod) is { Voters.Down: [] } status
            && status.Members.Where(member => !member.IsJoined).Select(member => member.Name)
                .SequenceEqual(voters.Select(voter => $"shop-{voter}")));

    public async Task WaitUntilAsync(string expected, Func<Task<bool>> condition)
    {
        for (var started = Stopwatch.GetTimestamp(); !await condition();)
        {
            if (Stopwatch.GetElapsedTime(started) > Timeout || Pods.Any(pod => pod.HasExited))
            {
                Assert.Fail(Describe($"A pod exited, or the wait timed out, before {expected}."));
            }

            await Task.Delay(TimeSpan.FromMilliseconds(200), TimeProvider.System, Cancellation);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync([.. _pods.Keys]);
        _volumes.Dispose();
    }

    private string Describe(string problem) =>
        string.Join('\n', _pods.Select(pod => $"shop-{pod.Key}:\n{pod.Value.Output}").Prepend(problem));

    /// <summary>Returns the body of a successful response, or null.</summary>
    private async Task<string?> GetAsync(int pod, string path)
    {
        var (_, response) = await ExecuteAsync(pod, ["bash", "-c", HttpGet, "get", path, Deployments.Token]);
        return response.StartsWith("HTTP/1.1 200 ", StringComparison.Ordinal) ? response.Split("\r\n\r\n", 2)[1] : null;
    }

    private async Task<(int ExitCode, string Output)> ExecuteAsync(int pod, string[] arguments)
    {
        string[] command = [.. hosts.On(pod), .. arguments];
        var start = new ProcessStartInfo(command[0], command[1..]) { RedirectStandardOutput = true, RedirectStandardError = true };
        start.Environment["FAILOVER_TOKEN"] = Deployments.Token;
        start.Environment["FAILOVER_SERVERS"] = "localhost:8080";
        using var process = Process.Start(start)!;
        try
        {
            var output = process.StandardOutput.ReadToEndAsync(Cancellation);
            var texts = await Task.WhenAll(output, process.StandardError.ReadToEndAsync(Cancellation)).WaitAsync(Timeout, Cancellation);
            await process.WaitForExitAsync(Cancellation);
            return (process.ExitCode, string.Concat(texts));
        }
        finally
        {
            process.Kill();
        }
    }
}
