using System.Diagnostics;
using Failover.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.Benchmarks.Approval;

/// <summary>Freezes the leader of an in-process cluster, and measures until a routed client reaches its successor.</summary>
internal static class RoutingSuite
{
    private const string Election = "orders";
    private const string Client = "client";

    private static readonly Uri Request = new("/", UriKind.Relative);

    public static async Task RunAsync(int runs)
    {
        List<double> times = [];
        for (var run = 0; run < runs; run++)
        {
            times.Add(await MeasureAsync());
        }

        Console.WriteLine(Samples.Header);
        Console.WriteLine(new Samples("Freeze of the leader with a 2 s lease, until its successor responds (ms)", times).ToRow());
    }

    private static async Task<double> MeasureAsync()
    {
        using ReservedPort first = new(), second = new(), third = new();
        Dictionary<string, int> ports = new() { ["n1"] = first.Number, ["n2"] = second.Number, ["n3"] = third.Number };
        var isClientNext = false;
        await using var cluster = new TestCluster(ports.Count, Configure, Tune);
        await cluster.StartAsync();
        await cluster.WaitForCandidatesAsync(Election);
        var leader = (await cluster.WaitForLeaderAsync(Election)).Name;
        isClientNext = true;
        await cluster.JoinAsync(Client);

        // One web server stands in for those of all members, and tells them apart by their ports.
        var frozenPort = 0;
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().UseUrls([.. ports.Values.Select(UrlOf)]);
        await using var server = builder.Build();
        server.Run(context => context.Connection.LocalPort == Volatile.Read(ref frozenPort)
            ? Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, context.RequestAborted)
            : Task.CompletedTask);
        await server.StartAsync();
        using var client = cluster[Client].Host.Services.GetRequiredService<IHttpClientFactory>().CreateClient(Election);
        await client.GetStringAsync(Request);

        var frozen = Stopwatch.GetTimestamp();
        Volatile.Write(ref frozenPort, ports[leader]);
        cluster.Network.Pause(leader);

        // The request to the frozen leader fails when that leader is replaced.
        await ((Task)client.GetStringAsync(Request)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await client.GetStringAsync(Request);
        return Stopwatch.GetElapsedTime(frozen).TotalMilliseconds;

        void Configure(IFailoverBuilder failover)
        {
            if (isClientNext)
            {
                failover.Services.AddHttpClient(Election).RouteToLeader(Election);
            }
            else
            {
                failover.AddElection(Election);
            }
        }

        void Tune(FailoverOptions options)
        {
            options.LeaseDuration = TimeSpan.FromSeconds(2);
            options.AdvertisedAddress = ports.TryGetValue(options.Member!, out var port) ? UrlOf(port) : null;
        }
    }

    private static string UrlOf(int port) => $"http://127.0.0.1:{port}";
}
