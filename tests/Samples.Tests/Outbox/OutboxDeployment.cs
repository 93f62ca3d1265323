using System.Collections.Concurrent;
using Samples.Tests.Guides;

namespace Samples.Tests.Outbox;

/// <summary>
/// The Outbox sample as a team runs it: PostgreSQL, dedicated voters with a webhook, and two replicas with the default timings. Each
/// replica receives orders for as long as it runs.
/// </summary>
internal sealed class OutboxDeployment : IAsyncDisposable
{
    public const string Automatic = "automatic";
    public const string OperatorApproved = "operator-approved";

    private static readonly TimeSpan OrderInterval = TimeSpan.FromMilliseconds(100);

    private readonly Dictionary<string, string> _environment = [];
    private readonly List<OutboxReplica> _replicas = [];
    private readonly List<Task> _customers = [];
    private readonly ConcurrentQueue<Guid> _acknowledged = [];
    private readonly CancellationTokenSource _closing = new();
    private OutboxVoters? _voters;
    private AlertReceiver? _alerts;
    private string _policy = Automatic;

    public PostgresServer Database { get; } = new();

    public OutboxVoters Voters => _voters!;

    public AlertReceiver Alerts => _alerts!;

    /// <summary>Every replica that was started, including those that have exited.</summary>
    public IReadOnlyList<OutboxReplica> Replicas => _replicas;

    /// <summary>Whether an operator approves promotion requests while the test waits.</summary>
    public bool IsOperatorOnDuty { get; set; }

    /// <summary>The assembly that each replica loads before it starts, if any.</summary>
    public string? StartupHook { get; init; }

    public int Approvals { get; private set; }

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <summary>Undoes the tuning for short-lived test processes, so that measured times are those of a user's processes.</summary>
    public void UseProductionRuntime()
    {
        _environment["Failover__WarmUp"] = "true";
        _environment["DOTNET_TC_CallCountThreshold"] = "1E";
    }

    /// <summary>Starts both replicas at once on an empty database, and returns when an order has been shipped.</summary>
    public async Task StartAsync(string policy, int voters)
    {
        _policy = policy;
        await Database.CreateAsync();
        _alerts = await AlertReceiver.StartAsync();
        _voters = new OutboxVoters(voters, _alerts.Address, _environment);
        OutboxReplica[] replicas = [StartReplica(), StartReplica()];
        foreach (var replica in replicas)
        {
            await WaitForCandidateAsync(replica);
        }

        await ShipOneOrderAsync();
    }

    public Task AddReplicaAsync() => WaitForCandidateAsync(StartReplica());

    /// <summary>Waits until a running replica leads, other than <paramref name="except"/>.</summary>
    public async Task<OutboxReplica> WaitForLeaderAsync(OutboxReplica? except = null)
    {
        OutboxReplica? leader = null;
        await WaitAsync("no replica leads", async () =>
        {
            var name = (string?)(await Voters.ReadElectionAsync())?["leader"]?["member"];
            leader = Running(except).FirstOrDefault(replica => replica.Name == name);
            return leader is not null;
        });
        return leader!;
    }

    /// <summary>Places an order with a replica other than <paramref name="except"/>, and waits for its shipment.</summary>
    public async Task ShipOneOrderAsync(OutboxReplica? except = null)
    {
        Guid? order = null;
        await WaitAsync("no order is accepted", async () => (order = await Running(except).First().TryOrderAsync(Token)) is not null);
        _acknowledged.Enqueue(order!.Value);
        var shipments = $"""SELECT count(*) FROM "Shipments" WHERE "OrderId" = '{order}'""";
        await WaitAsync("the order is not shipped", async () => await Database.ReadNumberAsync(shipments) > 0);
    }

    public Task WaitAsync(string failure, Func<Task<bool>> condition) => Eventually.TrueAsync(failure, async () =>
    {
        if (IsOperatorOnDuty && await Voters.TryApproveAsync())
        {
            Approvals++;
        }

        return await condition();
    });

    /// <summary>Stops the orders, and checks that each acknowledged one is shipped once, and no other one twice.</summary>
    public async Task AssertEveryOrderTakesEffectOnceAsync()
    {
        await StopOrdersAsync();
        await WaitAsync("the outbox is not empty", async () => await Database.ReadNumberAsync("""SELECT count(*) FROM "Messages" """) == 0);

        var shipped = (Guid[])(await Database.QueryAsync("""SELECT array_agg("OrderId") FROM "Shipments" """))!;
        Assert.Empty(_acknowledged.Except(shipped));
        Assert.Distinct(shipped);
        TestContext.Current.TestOutputHelper!.WriteLine($"{_acknowledged.Count} orders were acknowledged, and each was shipped once.");
    }

    /// <summary>Call it from the test class's disposal, where the result is known, so that a failed test shows the logs.</summary>
    public async ValueTask DisposeAsync()
    {
        if (TestContext.Current.TestState?.Result == TestResult.Failed)
        {
            var logs = _replicas.Select(replica => $"{replica.Name}:\n{replica.Output}");
            TestContext.Current.TestOutputHelper?.WriteLine(string.Join("\n\n", [.. logs, _voters?.Output, Database.Output]));
        }

        await StopOrdersAsync();
        foreach (var part in (IAsyncDisposable?[])[.. _replicas, _voters, _alerts, Database])
        {
            await (part?.DisposeAsync() ?? ValueTask.CompletedTask);
        }

        _closing.Dispose();
    }

    private IEnumerable<OutboxReplica> Running(OutboxReplica? except) =>
        _replicas.Where(replica => replica != except && !replica.Process.HasExited);

    private OutboxReplica StartReplica()
    {
        var name = $"web{_replicas.Count + 1}";
        string[] settings =
        [
            $"--ConnectionStrings:Postgres={Database.ConnectionString};Application Name={name}",
            $"--Failover:Member={name}",
            $"--Failover:Join={Voters.Join}",
            $"--Failover:Elections:outbox:Promotion:Policy={_policy}",
        ];
        var environment = new Dictionary<string, string>(_environment);
        if (StartupHook is not null)
        {
            environment["DOTNET_STARTUP_HOOKS"] = StartupHook;
        }

        var replica = new OutboxReplica(name, settings, environment);
        _replicas.Add(replica);
        _customers.Add(PlaceOrdersAsync(replica));
        return replica;
    }

    private async Task WaitForCandidateAsync(OutboxReplica replica)
    {
        await replica.WaitForStartAsync();
        await WaitAsync($"{replica.Name} is no candidate", async () =>
            (await Voters.ReadElectionAsync())?["candidates"]!.ToJsonString().Contains($"\"{replica.Name}\"", StringComparison.Ordinal)
                is true);
    }

    private async Task PlaceOrdersAsync(OutboxReplica replica)
    {
        while (!_closing.IsCancellationRequested && !replica.Process.HasExited)
        {
            if (await replica.TryOrderAsync(_closing.Token) is { } order)
            {
                _acknowledged.Enqueue(order);
            }

            await Task.Delay(OrderInterval, TimeProvider.System, CancellationToken.None);
        }
    }

    private async Task StopOrdersAsync()
    {
        await _closing.CancelAsync();
        await Task.WhenAll(_customers);
    }
}
