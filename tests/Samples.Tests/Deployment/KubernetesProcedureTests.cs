namespace Samples.Tests.Deployment;

/// <summary>The procedures of <c>docs/deploy/kubernetes.md</c>, with their waits, the pod templates and the CLI.</summary>
[Collection(nameof(NamedHosts))]
public sealed class KubernetesProcedureTests
{
    private static readonly string[] Confirmed = ["--reason", "a test", "--yes"];

    [MoreFact]
    public Task Embedded_voters_are_restarted_without_stopping_the_leader() => RestartAsync("shop.yaml");

    [MoreFact]
    public Task Dedicated_voters_are_restarted_without_stopping_the_leader() => RestartAsync("voters.yaml");

    [MoreFact]
    public async Task Voters_are_added_replaced_and_removed()
    {
        await using var hosts = await NamedHosts.CreateAsync(5);
        await using var shop = new SimulatedStatefulSet(hosts, 5);
        shop.Start(0, 1, 2);
        await shop.WaitForVotersAsync(0, voters: [0, 1, 2]);

        shop.Start(3, 4);
        await shop.WaitUntilReadyAsync();
        await shop.RunAsync(0, ["members", "add", "shop-3", .. Confirmed]);
        await shop.RunAsync(0, ["members", "add", "shop-4", .. Confirmed]);
        await shop.WaitForVotersAsync(0, voters: [0, 1, 2, 3, 4]);

        // One initial and one added voter return with a new volume and a new IP address.
        foreach (var pod in new[] { 1, 3 })
        {
            await shop.StopAsync(pod);
            await shop.WaitUntilAsync(
                $"shop-{pod} is down", async () => (await shop.FindStatusAsync(0))?.Voters?.Down.Contains($"shop-{pod}") == true);
            await shop.RunAsync(0, ["members", "replace", $"shop-{pod}", $"shop-{pod}", .. Confirmed]);
            Directory.Delete(shop.VolumeOf(pod), recursive: true);
            shop.Start(pod);
            await shop.WaitUntilReadyAsync();
            await shop.WaitForVotersAsync(pod, voters: [0, 1, 2, 3, 4]);
        }

        await shop.RunAsync(0, ["members", "remove", "shop-4", .. Confirmed]);
        await shop.RunAsync(0, ["members", "remove", "shop-3", .. Confirmed]);
        await shop.StopAsync(3, 4);
        await shop.WaitForVotersAsync(0, voters: [0, 1, 2]);
    }

    [MoreFact]
    public async Task The_cluster_is_recovered_from_one_volume()
    {
        await using var hosts = await NamedHosts.CreateAsync(3);
        await using var shop = new SimulatedStatefulSet(hosts, 3);
        shop.Start(0, 1, 2);
        await shop.WaitForVotersAsync(2, voters: [0, 1, 2]);
        var (_, before) = await RunningSample.LeaderAsync(shop.Pods, afterTerm: 0);

        await shop.StopAsync(0, 1, 2);
        await shop.RunAsync(2, ["recover", shop.VolumeOf(2), .. Confirmed]);
        shop.Start(2);
        await shop.WaitUntilReadyAsync();
        await shop.WaitForVotersAsync(2, voters: [2]);
        var (_, recovered) = await RunningSample.LeaderAsync(shop.Pods, before);

        Directory.Delete(shop.VolumeOf(0), recursive: true);
        Directory.Delete(shop.VolumeOf(1), recursive: true);
        shop.Start(0, 1);
        await shop.WaitUntilReadyAsync();
        await shop.RunAsync(2, ["members", "add", "shop-0", .. Confirmed]);
        await shop.RunAsync(2, ["members", "add", "shop-1", .. Confirmed]);
        await shop.WaitForVotersAsync(0, voters: [0, 1, 2]);

        await shop.StopAsync(2);
        await RunningSample.LeaderAsync(shop.Pods, recovered);
    }

    private static async Task RestartAsync(string manifest)
    {
        // The lease outlasts the pauses of a busy machine.
        const string lease = "--Failover:LeaseDuration=00:00:10";
        await using var hosts = await NamedHosts.CreateAsync(4);
        await using var shop = new SimulatedStatefulSet(hosts, 3, manifest) { Settings = ["--Failover:Witness=true", lease] };
        shop.Start(0, 1, 2);
        var settings = Deployments.EnvironmentOf(Deployments.PodOf("workers.yaml").Containers.Single(), "shop-workers-1");
        await using var worker = new RunningSample(
            "Web", hosts.On(3), settings, "--Failover:DataDirectory=", "--urls=http://*:8080", lease);
        await shop.WaitUntilReadyAsync();
        var (_, term) = await RunningSample.LeaderAsync([worker], afterTerm: 0);
        var restart = new RollingRestart(shop, hosts: 4);

        await restart.RunAsync();

        Assert.Equal([2, 1, 0], restart.Deleted);
        Assert.InRange(restart.Delays, 1, 3);
        await shop.WaitUntilAsync($"the worker still leads in term {term}", async () =>
            await shop.FindStatusAsync(0) is { Elections: [{ Leader.Member: "shop-workers-1" } jobs] } && jobs.Term == term);

        // The pods keep the audit trail on their volumes, and do not log their probes.
        await shop.StopAsync(1);
        await shop.RunAsync(0, "audit", "verify", "--file", Path.Combine(shop.VolumeOf(1), "audit.jsonl"));
        Assert.All(shop.Pods, pod => Assert.DoesNotContain("/health/ready", pod.Output, StringComparison.Ordinal));
    }
}
