using System.Text.Json.Nodes;
using Samples.Tests.Guides;
using Samples.Tests.Outbox;

namespace Samples.Tests.Poller;

/// <summary>Runs a guide's recipe and its registration in three processes, with PostgreSQL and a webhook. It owns the workload.</summary>
internal sealed class PollerDeployment(Workload work, params string[] arguments) : IAsyncDisposable
{
    private static readonly TimeSpan HangTimeout = TimeSpan.FromMinutes(4);

    private readonly TempDirectory _folder = new();
    private readonly HttpClient _http = new();
    private readonly HashSet<string> _alertIds = [];
    private AlertReceiver? _alerts;
    private string[] _workArguments = [];

    public Workload Work => work;

    public PostgresServer Database => work.Database;

    public MailServer Mail { get; } = new();

    public IReadOnlyList<PollerReplica> Replicas { get; } = [new("web1"), new("web2"), new("web3")];

    public string Output => string.Join('\n', Replicas.SelectMany(replica => replica.Output));

    private string Api => $"{Replicas.First(replica => !replica.Process.HasExited).Url}/failover";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <summary>Polls slowly, because several deployments wait for minutes on one machine.</summary>
    public static Task WaitAsync(string failure, Func<Task<bool>> condition) => Eventually.TrueAsync(
        failure,
        async () =>
        {
            await Task.Delay(TimeSpan.FromMilliseconds(250), TimeProvider.System, Token);
            return await condition();
        },
        HangTimeout);

    /// <summary>Returns when all replicas are candidates, and every election has a leader.</summary>
    public async Task StartAsync()
    {
        await Database.CreateAsync();
        await Database.QueryAsync(
            $"""
            {PostgresDatabase.CreateFence};
            CREATE TABLE item (id SERIAL PRIMARY KEY, repeats BOOLEAN NOT NULL DEFAULT false, worker TEXT, done_by TEXT);
            GRANT ALL ON fence, item TO shop;
            """);
        _workArguments = await work.StartAsync();
        await Mail.StartAsync();
        _alerts = await AlertReceiver.StartAsync();

        var settings = JsonNode.Parse(work.Settings)!;
        settings["Failover"]!["Alerts"]!["Webhook"]!.ReplaceWith(_alerts.Address);
        await File.WriteAllTextAsync(_folder.PathOf("appsettings.json"), settings.ToJsonString(), Token);
        await File.WriteAllBytesAsync(_folder.PathOf("guide.dll"), work.Guide, Token);

        await Task.WhenAll(Replicas.Select(StartReplicaAsync));
        await WaitAsync("an election lacks a leader or a candidate", IsReadyAsync);
    }

    public async Task StartReplicaAsync(PollerReplica replica)
    {
        var starts = replica.TimesOf("Application started").Length;
        await replica.StartAsync(
        [
            $"--contentRoot={_folder}",
            $"--Guide={_folder.PathOf("guide.dll")}",
            $"--LockFile={_folder.PathOf("round.lock")}",
            $"--Database={Database.ConnectionString}",
            $"--Mail={Mail.Address}",
            "--Logging:LogLevel:Microsoft.AspNetCore=Warning",
            $"--Failover:DataDirectory={_folder.PathOf(replica.Name)}",
            .. _workArguments,
            .. arguments,
            .. Replicas.Select(member => $"--Failover:Members:{member.Name}={member.ClusterAddress}"),
        ]);
        await WaitAsync($"{replica.Name} has not started", () =>
        {
            Assert.False(replica.Process.HasExited, Output);
            return Task.FromResult(replica.TimesOf("Application started").Length > starts);
        });
    }

    public int CountLines(string text) => Replicas.Sum(replica => replica.TimesOf(text).Length);

    public Task<JsonNode[]> ReadElectionsAsync() =>
        Task.WhenAll(work.Elections.Select(async name => (await _http.GetFromJsonAsync<JsonNode>($"{Api}/elections/{name}", Token))!));

    public async Task<JsonNode> ReadElectionAsync() => (await ReadElectionsAsync())[0];

    public async Task<long> ReadTermAsync() => (long)(await ReadElectionAsync())["term"]!;

    public async Task<PollerReplica> ReadLeaderAsync()
    {
        string? name = null;
        await WaitAsync("there is no leader", async () => (name = (string?)(await ReadElectionAsync())["leader"]?["member"]) is not null);
        return Replicas.Single(replica => replica.Name == name);
    }

    /// <summary>Adds invoices, whose ids count from 1. An invoice that repeats is due in every round.</summary>
    public Task AddInvoicesAsync(int count, bool repeats = false) =>
        Database.QueryAsync($"INSERT INTO item (repeats) SELECT {repeats} FROM generate_series(1, {count})");

    public Task<long> CountUnsentAsync() => Database.ReadNumberAsync("SELECT count(*) FROM item WHERE done_by IS NULL");

    /// <summary>Waits until every invoice is saved as sent, and returns the replica that sent the last one.</summary>
    public async Task<PollerReplica> WaitUntilSentAsync()
    {
        await WaitAsync("an invoice is not sent", async () => await CountUnsentAsync() == 0);
        var name = (string?)await Database.QueryAsync("SELECT done_by FROM item ORDER BY id DESC");
        return Replicas.Single(replica => replica.Name == name);
    }

    /// <summary>Waits for the next notification, which must have this event.</summary>
    public async Task<ReceivedAlert> ExpectAlertAsync(string expected)
    {
        ReceivedAlert alert;
        do
        {
            alert = await _alerts!.NextAsync(HangTimeout);
        }
        while (!IsNew(alert));

        Assert.True(alert.Event == expected, $"Expected {expected}, but received {alert}");
        return alert;
    }

    public void AssertNoNewAlert() => Assert.DoesNotContain(_alerts!.Others(), IsNew);

    /// <summary>Sends a command to the management API.</summary>
    public async Task PostAsync(string path, object command)
    {
        using var response = await _http.PostAsJsonAsync($"{Api}/{path}", command, Token);
        Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync(Token));
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var part in (IAsyncDisposable?[])[.. Replicas, _alerts, Mail, work])
        {
            await (part?.DisposeAsync() ?? ValueTask.CompletedTask);
        }

        _http.Dispose();
        _folder.Dispose();
    }

    private async Task<bool> IsReadyAsync()
    {
        try
        {
            return (await ReadElectionsAsync()).All(one => one["leader"] is not null && one["candidates"]!.AsArray().Count == 3);
        }
        catch (HttpRequestException)
        {
            // The election does not exist yet.
            return false;
        }
    }

    /// <summary>
    /// Deduplicates by id, as the manual requires of a receiver. A coordinator that becomes the leader steps down, and its successor
    /// resends the notifications of the last minute.
    /// </summary>
    private bool IsNew(ReceivedAlert alert) => _alertIds.Add(alert.Id);
}
