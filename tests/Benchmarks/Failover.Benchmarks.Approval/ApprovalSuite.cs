using System.Diagnostics;
using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Runtime.Versioning;
using System.Text.Json.Nodes;
using Failover.Operations;
using Failover.Serialization;
using Failover.Testing;

namespace Failover.Benchmarks.Approval;

/// <summary>Kills the leader, waits for the promotion request, approves it, and measures until the next leader acts.</summary>
[UnsupportedOSPlatform("windows")]
internal sealed class ApprovalSuite(MemberBuild build, CliProcess cli)
{
    private static readonly TimeSpan MaxWaitTime = TimeSpan.FromSeconds(30);

    public async Task RunAsync(int runs)
    {
        await using var cluster = new BenchCluster(build);
        cluster.StartAll();
        var leader = (await cluster.NextAsync("began")).Member;
        await Task.Delay(TimeSpan.FromSeconds(10), TimeProvider.System);

        (var http, leader) = await MeasureAsync(cluster, leader, runs, ApproveOverHttpAsync);
        (var withCli, leader) = await MeasureAsync(cluster, leader, runs, ApproveWithCliAsync);
        var start = await MeasureCliStartAsync(await AddressAsync(cluster, leader), runs);
        Console.WriteLine(Samples.Header);
        Console.WriteLine(new Samples("Approval over HTTP, until the new leader (ms)", http) { Build = build.Name }.ToRow());
        Console.WriteLine(new Samples("Start of the CLI, until the new leader (ms)", withCli) { Build = build.Name }.ToRow());
        Console.WriteLine(new Samples("Baseline: the CLI lists the requests (ms)", start).ToRow());
    }

    private static async Task<(List<double> Times, string Leader)> MeasureAsync(
        BenchCluster cluster, string leader, int runs, Func<string, PromotionRequest, Task<long>> approve)
    {
        List<double> times = [];

        // The first run is not counted, because it includes this process's JIT time.
        for (var run = -1; run < runs; run++)
        {
            cluster.Member(leader).Send(ProcessSignal.Kill);
            var (address, request) = await RequestAsync(cluster, leader);
            var at = await approve(address, request);
            var next = await cluster.NextAsync("began");
            if (run >= 0)
            {
                times.Add(Stopwatch.GetElapsedTime(at, next.At).TotalMilliseconds);
            }

            await cluster.Member(leader).DisposeAsync();
            cluster.Start(leader);
            await Task.Delay(TimeSpan.FromSeconds(3), TimeProvider.System);
            leader = next.Member;
        }

        return (times, leader);
    }

    /// <summary>Returns the address of a running member, and the promotion request once it has a candidate.</summary>
    private static async Task<(string Address, PromotionRequest Request)> RequestAsync(BenchCluster cluster, string dead)
    {
        using var timeout = new CancellationTokenSource(MaxWaitTime);
        var member = cluster.Members.First(other => other.Name != dead && !other.HasExited).Name;
        var address = await AddressAsync(cluster, member);
        using var client = new HttpClient { BaseAddress = new Uri(address) };
        while (true)
        {
            var requests = await client.GetFromJsonAsync("/failover/requests", FailoverJson.Default.IReadOnlyListPromotionRequest, timeout.Token);
            if (requests is [{ Candidate: not null } request])
            {
                return (address, request);
            }

            await Task.Delay(TimeSpan.FromMilliseconds(20), TimeProvider.System, timeout.Token);
        }
    }

    private static Task<string> AddressAsync(BenchCluster cluster, string member) =>
        File.ReadAllTextAsync(Path.Combine(cluster.DirectoryOf(member), WebMember.AddressFile));

    private static async Task<long> ApproveOverHttpAsync(string address, PromotionRequest request)
    {
        using var client = new HttpClient { BaseAddress = new Uri(address) };
        var json = new JsonObject { ["request"] = request.Number, ["revision"] = request.Revision }.ToJsonString();
        using var body = new StringContent(json, new MediaTypeHeaderValue("application/json"));
        var at = Stopwatch.GetTimestamp();
        using var response = await client.PostAsync(new Uri($"/failover/elections/{request.Election}/approve", UriKind.Relative), body);
        response.EnsureSuccessStatusCode();
        return at;
    }

    private Task<long> ApproveWithCliAsync(string address, PromotionRequest request) =>
        cli.RunAsync("approve", request.Election, "--yes", "--server", address);

    /// <summary>Measures the CLI's own run time, by listing the requests.</summary>
    private async Task<List<double>> MeasureCliStartAsync(string address, int runs)
    {
        List<double> times = [];
        for (var run = 0; run < runs; run++)
        {
            var at = await cli.RunAsync("requests", "--server", address);
            times.Add(Stopwatch.GetElapsedTime(at).TotalMilliseconds);
        }

        return times;
    }
}
