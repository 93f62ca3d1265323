using System.Net;
using System.Text.Json.Nodes;
using Failover.Testing;
using TaskDispatch;
using TaskDispatch.Cluster;
using TaskDispatch.Records;

namespace Failover.IntegrationTests.Processes;

/// <summary>A cluster grows from one process to three and five, and shrinks to three, while the application works.</summary>
[Collection<MemberProcesses>]
public sealed class MembershipChangeTests : IAsyncDisposable
{
    private static readonly TimeSpan HangTimeout = TimeSpan.FromMinutes(5);

    private readonly DispatchCluster _cluster = new(6, "--TaskDispatch:TasksPerSecond=20", "--Failover:LeaseDuration=00:00:20");
    private readonly SortedDictionary<string, MemberProcess> _processes = new(StringComparer.Ordinal);
    private readonly HttpClient _http = new() { Timeout = TimeSpan.FromSeconds(30) };
    private int _changes;

    private static CancellationToken Cancelled => TestContext.Current.CancellationToken;

    [LongFact]
    public async Task A_cluster_grows_loses_a_machine_and_shrinks_under_load()
    {
        await _cluster.Store.InitializeAsync(Cancelled);
        Directory.CreateDirectory(_cluster.RecordDirectory);
        Start("n1", $"--Failover:Members:n1={_cluster.Place("n1").ClusterAddress}");
        Assert.NotNull(await _cluster.Records.WaitForAsync(line => line.Kind == RecordKind.LeadershipBegan, 0, HangTimeout));

        await AddAsync("n2");
        await AddAsync("n3");
        await SeesAsync("n1", "n2", "n3");

        // A machine is lost with its disk.
        await KillAsync("n3");
        Directory.Delete(_cluster.DataDirectory("n3"), recursive: true);
        Join("n4");
        await ChangeAsync("n3", "replace", new JsonObject { ["next"] = "n4" });
        await SeesAsync("n1", "n2", "n4");

        await AddAsync("n5");
        await AddAsync("n6");
        await SeesAsync("n1", "n2", "n4", "n5", "n6");

        // A member crashes during a change and catches up after its restart.
        var change = ChangeAsync("n6", "remove", []);
        await KillAsync("n4");
        await change;
        Join("n4");
        await ChangeAsync("n5", "remove", []);
        await SeesAsync("n1", "n2", "n4");

        _cluster.Records.Read();
        Assert.Empty(RecordChecker.Check(TaskDispatchOptions.Election, _cluster.Records.Lines).Violations);
        Assert.DoesNotContain(_cluster.Records.Lines, line => line.Kind == RecordKind.LeadershipEnded);
    }

    public async ValueTask DisposeAsync()
    {
        _cluster.KeepFiles = TestContext.Current.TestState?.Result == TestResult.Failed;
        foreach (var process in _processes.Values)
        {
            await process.DisposeAsync();
        }

        await _cluster.DisposeAsync();
        _http.Dispose();
    }

    private void Start(string name, params string[] settings) => _processes[name] = _cluster.Start(
        name,
        $"{name}.out",
        [.. _cluster.Arguments(name).Where(argument => !argument.StartsWith("--Failover:Members:", StringComparison.Ordinal)), .. settings]);

    private void Join(string name) => Start(
        name, $"--Failover:ListenAddress={_cluster.Place(name).ClusterAddress}", $"--Failover:Join:0={_cluster.Place("n1").ClusterAddress}");

    private async Task AddAsync(string name)
    {
        Join(name);
        await ChangeAsync(name, "add", []);
    }

    private async Task KillAsync(string name)
    {
        _processes[name].Send(ProcessSignal.Kill);
        await _processes[name].Exited.WaitAsync(HangTimeout, Cancelled);
        await _processes[name].DisposeAsync();
        _processes.Remove(name);
    }

    /// <summary>
    /// Requests a change through n1. Retries with the same key if there is no response, and with a new key after a rejection, because a new
    /// member may not have joined yet.
    /// </summary>
    private async Task ChangeAsync(string member, string verb, JsonObject body)
    {
        body["reason"] = "as planned";
        var key = $"change-{++_changes}";
        for (var began = TimeProvider.System.GetTimestamp(); ;)
        {
            using var request = new HttpRequestMessage(
                HttpMethod.Post, new Uri(_cluster.HttpAddress("n1"), $"failover/members/{member}/{verb}"));
            request.Content = JsonContent.Create(body);
            request.Headers.Add("Idempotency-Key", key);
            using var response = await _http.SendAsync(request, Cancelled);
            if (response.IsSuccessStatusCode)
            {
                return;
            }

            var text = await response.Content.ReadAsStringAsync(Cancelled);
            Assert.True(TimeProvider.System.GetElapsedTime(began) < HangTimeout, $"{verb} {member}: {response.StatusCode} {text}");
            if (response.StatusCode is HttpStatusCode.NotFound or HttpStatusCode.Conflict or HttpStatusCode.PreconditionFailed)
            {
                key = $"change-{++_changes}";
            }

            await Task.Delay(TimeSpan.FromMilliseconds(100), TimeProvider.System, Cancelled);
        }
    }

    private async Task SeesAsync(params string[] voters)
    {
        foreach (var name in _processes.Keys)
        {
            string[] seen = [];
            for (var began = TimeProvider.System.GetTimestamp(); !seen.SequenceEqual(voters);)
            {
                Assert.True(TimeProvider.System.GetElapsedTime(began) < HangTimeout, $"{name} sees {string.Join(", ", seen)}.");
                await Task.Delay(TimeSpan.FromMilliseconds(50), TimeProvider.System, Cancelled);
                try
                {
                    var status = await _http.GetFromJsonAsync<JsonNode>(new Uri(_cluster.HttpAddress(name), "failover/status"), Cancelled);
                    seen =
                    [
                        .. status!["members"]!.AsArray().Where(member => member!["isJoined"]?.GetValue<bool>() != true)
                            .Select(member => member!["name"]!.GetValue<string>()),
                    ];
                }
                catch (HttpRequestException)
                {
                    // The member is still starting.
                }
            }
        }
    }
}
