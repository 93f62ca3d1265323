using System.Text.Json.Nodes;
using Demo;
using Demo.Faults;
using Failover.Testing;
using Spectre.Console;
using TaskDispatch.Cluster;

namespace Failover.BrowserTests.Support;

/// <summary>Three real processes of the sample, with the dashboard.</summary>
internal sealed class Cluster : IAsyncDisposable
{
    private const string Api = "/failover";

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    private readonly HttpClient _http = new();
    private readonly DispatchCluster _processes;
    private readonly FaultInjector _faults;
    private JsonNode? _policy;

    /// <summary>Takes additional member settings. Timeouts are longer than the defaults, so that sessions survive a busy machine.</summary>
    public Cluster(params string[] settings)
    {
        _processes = new DispatchCluster(
            3,
            ["--Failover:LeaseDuration=00:00:10", "--Failover:ElectionTimeoutLower=00:00:00.600", "--Failover:ElectionTimeoutUpper=00:00:01.200", .. settings]);
        var silent = AnsiConsole.Create(new AnsiConsoleSettings { Out = new AnsiConsoleOutput(TextWriter.Null) });
        _faults = new FaultInjector(_processes, new Narrator(silent));
    }

    public IEnumerable<string> Running => _processes.Running;

    public string Address(string member) => _processes.Address(member);

    public async Task StartAsync()
    {
        await _processes.Store.InitializeAsync(CancellationToken.None);
        StartAll();
        await LeaderAsync();
        await WaitForAgreementAsync();
        _policy = (await StatusAsync("n1"))["elections"]![0]!["policy"];
    }

    /// <summary>Undoes all faults, and waits until all members have joined and are eligible, and the election has a leader.</summary>
    public async Task RestoreAsync()
    {
        foreach (var name in Running)
        {
            _processes.Member(name).Send(ProcessSignal.Continue);
        }

        var (alive, all) = (Running.ToArray(), _processes.Names.ToArray());
        foreach (var dead in all.Except(alive))
        {
            // Until the old lease expires, a restarted member would be mistaken for its old process. Without a majority, the old
            // session never ends.
            while (alive.Length > all.Length / 2 && await HasSessionAsync(alive[0], dead))
            {
                await PauseAsync();
            }

            _processes.Start(dead);
        }

        while (!await IsRestoredAsync())
        {
            await PauseAsync();
        }

        await WaitForAgreementAsync();
    }

    /// <summary>Approves the open request as another operator, and retries if the evidence has just changed.</summary>
    public async Task ApproveAsync(string via)
    {
        while ((await StatusAsync(via))["elections"]![0]!["request"] is { } request)
        {
            using var response = await PostAsync(via, "elections/dispatcher/approve", new { request = (long)request["number"]!, revision = (int)request["revision"]! });
            await PauseAsync();
        }
    }

    /// <summary>Waits for an open request, and returns its number.</summary>
    public async Task<long> RequestAsync(string via)
    {
        while (true)
        {
            if ((await StatusAsync(via))["elections"]![0]!["request"] is { } request)
            {
                return (long)request["number"]!;
            }

            await PauseAsync();
        }
    }

    public async Task<long> TermAsync() => (long)(await StatusAsync(await LeaderAsync()))["elections"]![0]!["term"]!;

    public async Task<string> LeaderAsync() => (await _faults.LeaderAsync()).Member;

    public async Task KillAsync(string member)
    {
        _processes.Member(member).Send(ProcessSignal.Kill);
        await _processes.Member(member).Exited;
    }

    /// <summary>Stops all processes and deletes their data directories, so that a restart bootstraps a new cluster.</summary>
    public async Task WipeAsync()
    {
        await Task.WhenAll(_processes.Names.Select(KillAsync));
        foreach (var member in _processes.Names)
        {
            Directory.Delete(_processes.DataDirectory(member), recursive: true);
        }
    }

    public void StartAll() => _processes.StartAll();

    /// <summary>Freezes a process: its connections stay open, but it does not respond.</summary>
    public void Freeze(string member) => _processes.Member(member).Send(ProcessSignal.Stop);

    public async Task<JsonNode> StatusAsync(string member) =>
        (await _http.GetFromJsonAsync<JsonNode>($"{Address(member)}{Api}/status", TestContext.Current.CancellationToken))!;

    private async Task<bool> HasSessionAsync(string via, string member) =>
        (await StatusAsync(via))["members"]!.AsArray().Any(one => (string?)one!["name"] == member && one["session"] is not null);

    /// <summary>Waits until all members report the same leader, because a page shows the view of a single member.</summary>
    private async Task WaitForAgreementAsync()
    {
        while (true)
        {
            var leaders = await Task.WhenAll(Running.Select(LeaderAsSeenByAsync));
            if (leaders[0] is not null && leaders.Distinct().Count() == 1)
            {
                return;
            }

            await PauseAsync();
        }
    }

    /// <summary>Returns the leader and term that a member reports, or null if it knows no leader or does not respond yet.</summary>
    private async Task<string?> LeaderAsSeenByAsync(string member)
    {
        try
        {
            return (await StatusAsync(member))["elections"]!.AsArray().FirstOrDefault()?["leader"]?.ToJsonString();
        }
        catch (HttpRequestException)
        {
            return null;
        }
    }

    private static Task PauseAsync() => Task.Delay(PollInterval, TimeProvider.System, TestContext.Current.CancellationToken);

    /// <summary>
    /// Returns true if the cluster is healthy, and otherwise takes the next repair step. An obsolete step is harmlessly rejected.
    /// </summary>
    private async Task<bool> IsRestoredAsync()
    {
        JsonNode[] views;
        try
        {
            views = await Task.WhenAll(Running.Select(StatusAsync));
        }
        catch (HttpRequestException)
        {
            // A member is still starting.
            return false;
        }

        // After the loss of a majority, the log lists a dead leader's session for one more lease. Only its new process knows better.
        if (!views.All(view => (bool)view["hasSession"]!))
        {
            return false;
        }

        var status = views.MaxBy(view => (long)view["index"]!)!;
        var (members, election) = (status["members"]!.AsArray(), status["elections"]!.AsArray().FirstOrDefault());
        if (election is null || members.Any(member => member!["session"] is null))
        {
            return false;
        }

        (string, object)? step = members.FirstOrDefault(member => member!["drained"] is not null) is { } drained ? ($"members/{drained["name"]}/undrain", new { })
            : !JsonNode.DeepEquals(election["policy"], _policy) ? ("elections/dispatcher/policy", new { policy = _policy, reason = "as it was" })
            : election["pause"] is not null ? ("elections/dispatcher/resume", new { })
            : election["request"] is { } request ? ("elections/dispatcher/approve", new { request = (long)request["number"]!, revision = (int)request["revision"]! })
            : null;
        if (step is var (path, body))
        {
            using var response = await PostAsync("n1", path, body);
            return false;
        }

        return election["leader"] is not null;
    }

    /// <summary>Sends a command as another operator.</summary>
    public async Task ActAsync(string member, string path, object body)
    {
        using var response = await PostAsync(member, path, body);
        Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync(TestContext.Current.CancellationToken));
    }

    private Task<HttpResponseMessage> PostAsync(string member, string path, object body) =>
        _http.PostAsJsonAsync($"{Address(member)}{Api}/{path}", body, TestContext.Current.CancellationToken);

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        if (TestContext.Current.TestState?.Result == TestResult.Failed)
        {
            // Keep the members' logs for diagnosis.
            _processes.KeepFiles = true;
            TestContext.Current.TestOutputHelper?.WriteLine($"The members' files are in {_processes.Directory}.");
        }

        await _processes.DisposeAsync();
    }
}
