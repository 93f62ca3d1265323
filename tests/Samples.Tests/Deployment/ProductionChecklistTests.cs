using System.Text.Json;

namespace Samples.Tests.Deployment;

/// <summary>
/// Runs the commands of docs/deploy/production.md in their order. The test adds only what the page describes in prose: it copies the files,
/// supplies the application's own settings and the webhook, starts Prometheus, and kills and restarts the leader.
/// </summary>
[Collection(nameof(NamedHosts))]
public sealed class ProductionChecklistTests
{
    private const string Workstation = "your workstation";

    /// <summary>Prints each notification on one line, without spaces. It must run in a namespace, which the test process cannot.</summary>
    private const string WebhookReceiver =
        """
        python3 -u - <<'END'
        import http.server, json
        class Handler(http.server.BaseHTTPRequestHandler):
            def do_POST(self):
                body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
                print(json.dumps(body, separators=(",", ":")) + "\n", end="")
                self.send_response(204)
                self.end_headers()
        server = http.server.ThreadingHTTPServer(("", 80), Handler)
        print("listening")
        server.serve_forever()
        END
        """;

    private const string ListHealthyCandidates =
        """
        failover status --output json |
          jq --raw-output '[.elections[].candidates[].member] - [.members[] | select(.unfit).name] | .[]'
        """;

    private const string CountScrapedVoters =
        """
        curl --fail --silent --show-error --data 'query=failover_voters{failover_cluster="shop"}' http://127.0.0.1:9090/api/v1/query |
          jq '.data.result | length'
        """;

    private const string ListTargets =
        "curl --fail --silent --show-error http://127.0.0.1:9090/api/v1/targets | jq --raw-output '.data.activeTargets[].scrapeUrl'";

    private static readonly string[] Voters = ["n1", "n2", "n3"];
    private static readonly string[] Replicas = ["web1", "web2"];

    private readonly Checklist _checklist = new();
    private string _replicaCommands = "";

    [CiFact]
    public async Task The_checklist_ends_with_completed_work_after_an_approval_and_after_a_restart_without_one()
    {
        await using var machines = await ChecklistMachines.CreateAsync();
        var webhook = machines.Start(ChecklistMachines.Workstation, WebhookReceiver);
        await ChecklistMachines.WaitForLineAsync(webhook, "listening");

        await StartVotersAsync(machines);
        var replicas = await StartReplicasAsync(machines);
        await ConfirmReplicasAsync(machines);

        await machines.RunAsync(_checklist.Take(Workstation, "failover alerts test"));
        foreach (var voter in Voters)
        {
            await ChecklistMachines.WaitForLineAsync(webhook, "\"event\":\"test\"", "\"cluster\":\"shop\"", $"\"member\":\"{voter}\"");
        }

        await machines.RunAsync(_checklist.Take(Workstation, "failover status --check"));
        await ScrapeVotersAsync(machines);
        Assert.Contains("Time without a leader", await machines.RunAsync(_checklist.Take(Workstation, "failover drill")));

        var leader = await FindLeaderAsync(machines);
        var survivor = Replicas.Single(replica => replica != leader);
        await replicas[leader].DisposeAsync();
        await ChecklistMachines.WaitForLineAsync(webhook, "\"event\":\"request-opened\"", "\"election\":\"outbox\"");
        var order = await PlaceOrderAsync(machines, survivor);
        Assert.Equal(0, await CountShipmentsAsync(machines, survivor, order));

        var decisions = await machines.RunAsync(_checklist.Take(Workstation, "failover approve"));

        Assert.Contains(decisions.Split('\n'), IsApprovalByAlice);
        await ChecklistMachines.WaitForLineAsync(webhook, "\"event\":\"leads-again\"", "\"election\":\"outbox\"");
        await Eventually.TrueAsync("the order is shipped", async () => await CountShipmentsAsync(machines, survivor, order) == 1);
        Assert.Empty(_checklist.Remaining);

        await replicas[survivor].DisposeAsync();
        await ChecklistMachines.WaitForLineAsync(StartReplica(machines, survivor), "Application started");
        order = await PlaceOrderAsync(machines, survivor);
        await Eventually.TrueAsync("the restarted leader ships", async () => await CountShipmentsAsync(machines, survivor, order) == 1);
    }

    private async Task StartVotersAsync(ChecklistMachines machines)
    {
        await machines.RunAsync(_checklist.Take(Workstation, "failover certs"));
        await machines.RunAsync(WithLocalWebhook(_checklist.Take(Workstation, "voter.json")));

        var serve = _checklist.Take("each voter", "failover serve");
        List<ShellSession> started = [];
        foreach (var (index, voter) in Voters.Index())
        {
            var machine = $"shop{index + 1}";
            machines.Copy(machine, "/etc/failover", "voter.json", "certs/ca.crt", $"certs/{voter}.crt", $"certs/{voter}.key");
            started.Add(machines.Start(machine, serve.Replace("n1", voter, StringComparison.Ordinal)));
        }

        await Task.WhenAll(started.Select(voter => ChecklistMachines.WaitForLineAsync(voter, "Applications join with")));
        await machines.RunAsync(_checklist.Take(Workstation, "failover context add"));
    }

    private async Task<Dictionary<string, ShellSession>> StartReplicasAsync(ChecklistMachines machines)
    {
        _replicaCommands = WithLocalWebhook(_checklist.Take("each replica", "/opt/shop/Outbox"))
            .Replace("/opt/shop/Outbox", $"dotnet '{RunningSample.PathOf("Outbox")}'", StringComparison.Ordinal);
        Dictionary<string, ShellSession> started = [];
        foreach (var replica in Replicas)
        {
            machines.Copy(replica, "/etc/shop", "certs/ca.crt", "certs/joined.crt", "certs/joined.key");
            started[replica] = StartReplica(machines, replica);
        }

        await Task.WhenAll(started.Values.Select(replica => ChecklistMachines.WaitForLineAsync(replica, "Application started")));
        return started;
    }

    private ShellSession StartReplica(ChecklistMachines machines, string replica)
    {
        var settings = $"export ConnectionStrings__Sqlite='Data Source={machines.Database}' Receiver=http://localhost:8080/shipments";
        return machines.Start(replica, $"{settings}\n{_replicaCommands.Replace("web1", replica, StringComparison.Ordinal)}");
    }

    private async Task ConfirmReplicasAsync(ChecklistMachines machines)
    {
        // An operator needs longer to type the next command than a replica needs to become eligible.
        string[] names = [];
        await Eventually.TrueAsync("both replicas are healthy candidates", async () =>
        {
            names = (await machines.RunAsync(ListHealthyCandidates)).Split('\n');
            return names.Length == Replicas.Length;
        });

        var table = await machines.RunAsync(_checklist.Take(Workstation, "failover status"));

        Assert.All(names.Concat(Voters), name => Assert.Contains($"\n{name} ", table));
    }

    private static async Task ScrapeVotersAsync(ChecklistMachines machines)
    {
        await using var prometheus = machines.Start(
            ChecklistMachines.Workstation,
            $$"""
            cp certs/ca.crt failover-ca.crt
            cp monitoring.token failover-token
            cat > prometheus.yml <<'END'
            global: { scrape_interval: 2s }
            {{Checklist.ScrapeConfig.Replace("/etc/prometheus/", "", StringComparison.Ordinal)}}
            END
            prometheus --config.file prometheus.yml --storage.tsdb.path prometheus --web.listen-address 127.0.0.1:9090
            """);
        await ChecklistMachines.WaitForLineAsync(prometheus, "Server is ready");
        await Eventually.TrueAsync(
            "Prometheus has the metrics of all voters", async () => await machines.RunAsync(CountScrapedVoters) == $"{Voters.Length}");

        // The sample has no exporter. PrometheusTests runs the recipe that serves these URLs.
        var targets = await machines.RunAsync(ListTargets);
        Assert.All(Replicas, replica => Assert.Contains($"http://{replica}.example:9464/metrics", targets));
    }

    private static bool IsApprovalByAlice(string auditRow) =>
        auditRow.Contains("alice", StringComparison.Ordinal) && auditRow.Contains("approved", StringComparison.Ordinal);

    private static string WithLocalWebhook(string block)
    {
        Assert.Contains("https://hooks.example/", block);
        return block.Replace("https://hooks.example/", "http://hooks.example/", StringComparison.Ordinal);
    }

    private static async Task<string> FindLeaderAsync(ChecklistMachines machines)
    {
        return await machines.RunAsync(
            $"""
            while true; do
              for replica in {string.Join(' ', Replicas)}; do
                if curl --fail --silent --output /dev/null http://$replica.example:8080/failover/elections/outbox/is-leader; then
                  echo $replica; exit
                fi
              done
              sleep 0.2
            done
            """);
    }

    private static async Task<Guid> PlaceOrderAsync(ChecklistMachines machines, string replica)
    {
        var order = await machines.RunAsync(
            $$"""
            curl --fail --silent --show-error --header 'Content-Type: application/json' --data '{ "product": "book", "quantity": 1 }' \
              http://{{replica}}.example:8080/orders
            """);
        return JsonElement.Parse(order).GetProperty("id").GetGuid();
    }

    private static async Task<int> CountShipmentsAsync(ChecklistMachines machines, string replica, Guid order)
    {
        var found = await machines.RunAsync($"curl --fail --silent --show-error http://{replica}.example:8080/orders/{order}");
        return JsonElement.Parse(found).GetProperty("shipments").GetInt32();
    }
}
