using System.Diagnostics;
using System.Text.Json;

namespace Samples.Tests.Deployment;

/// <summary>Runs the pod template of <c>shop.yaml</c> in network namespaces, with a directory in place of each volume.</summary>
internal sealed class SimulatedStatefulSet(NamedHosts hosts, int maxPods) : IAsyncDisposable
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(2);

    private readonly TempDirectory _volumes = new();
    private readonly Dictionary<int, RunningSample> _pods = [];

    public IEnumerable<RunningSample> Pods => _pods.Values;

    public string VolumeOf(int pod) => _volumes.PathOf($"data-shop-{pod}");

    public void Start(params int[] pods)
    {
        hosts.Name([.. Enumerable.Range(0, maxPods).Select(pod => $"shop-{pod}.shop-members")]);
        foreach (var pod in pods)
        {
            var environment = Deployments.EnvironmentOfVoter(pod);
            environment["DOTNET_ENVIRONMENT"] = "Production";
            environment["Failover__WarmUp"] = "false";
            _pods.Add(pod, new("Web", hosts.On(pod), environment, $"--Failover:DataDirectory={VolumeOf(pod)}", "--urls=http://*:8080"));
        }
    }

    public async Task StopAsync(params int[] pods)
    {
        foreach (var pod in pods)
        {
            _pods.Remove(pod, out var running);
            await running!.DisposeAsync();
        }
    }

    /// <summary>Runs the CLI in a pod's namespace, as <c>kubectl exec</c> does, and retries until it succeeds.</summary>
    public Task RunAsync(int pod, params string[] arguments) => RunUntilAsync(pod, arguments, _ => true);

    /// <summary>Waits until the pod reports exactly these pods as voters, all of them connected.</summary>
    public Task WaitForVotersAsync(int pod, params int[] voters) => RunUntilAsync(pod, ["status", "--output", "json"], output =>
    {
        using var status = JsonDocument.Parse(output);
        var members = status.RootElement.GetProperty("members").EnumerateArray().Where(member => !Is(member, "isJoined")).ToList();
        return Is(status.RootElement, "hasSession")
            && members.TrueForAll(member => member.TryGetProperty("session", out var session) && session.ValueKind != JsonValueKind.Null)
            && members.Select(member => member.GetProperty("name").GetString()).Order().SequenceEqual(voters.Select(voter => $"shop-{voter}"));

        static bool Is(JsonElement element, string property) => element.TryGetProperty(property, out var value) && value.GetBoolean();
    });

    public async ValueTask DisposeAsync()
    {
        await StopAsync([.. _pods.Keys]);
        _volumes.Dispose();
    }

    private async Task RunUntilAsync(int pod, string[] arguments, Predicate<string> isExpected)
    {
        var cancellationToken = TestContext.Current.CancellationToken;
        string[] command = [.. hosts.On(pod), "dotnet", RunningSample.PathOf("Failover.Cli"), .. arguments];
        var start = new ProcessStartInfo(command[0], command[1..]) { RedirectStandardOutput = true, RedirectStandardError = true };
        start.Environment["FAILOVER_TOKEN"] = Deployments.Token;
        start.Environment["FAILOVER_SERVERS"] = "localhost:8080";
        for (var started = Stopwatch.GetTimestamp(); ; await Task.Delay(TimeSpan.FromMilliseconds(500), TimeProvider.System, cancellationToken))
        {
            using var cli = Process.Start(start)!;
            var texts = await Task.WhenAll(cli.StandardOutput.ReadToEndAsync(cancellationToken), cli.StandardError.ReadToEndAsync(cancellationToken));
            await cli.WaitForExitAsync(cancellationToken);
            if (cli.ExitCode == 0 && isExpected(texts[0]))
            {
                return;
            }

            if (Stopwatch.GetElapsedTime(started) > Timeout)
            {
                var logs = _pods.Select(running => $"shop-{running.Key}:\n{running.Value.Output}");
                Assert.Fail($"failover {string.Join(' ', arguments)}:\n{string.Concat(texts)}\n{string.Join('\n', logs)}");
            }
        }
    }
}
