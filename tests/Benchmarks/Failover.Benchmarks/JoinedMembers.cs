using System.Globalization;
using Failover.Operations;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Failover.Benchmarks;

/// <summary>Hosts many non-voting members in one process. They have a higher priority than the voters, so one of them leads.</summary>
internal static class JoinedMembers
{
    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(100);

    public static async Task RunAsync(string name, int count, string[] ports)
    {
        BenchMember.EndWithInput();
        var hosts = Enumerable.Range(1, count).Select(number => Create($"{name}-{number}", ports)).ToArray();
        var running = Task.WhenAll(hosts.Select(host => host.RunAsync()));
        var members = hosts.Select(host => host.Services.GetRequiredService<IFailoverOperations>()).ToArray();
        while (!members.All(member => member.Status.HasSession))
        {
            await Task.Delay(Poll, TimeProvider.System);
        }

        BenchMember.Print("joined", count);
        await running;
    }

    private static IHost Create(string name, string[] ports)
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Configuration.AddInMemoryCollection(Settings(name, ports));
        builder.Logging.SetMinimumLevel(LogLevel.Error).AddSimpleConsole();
        builder.Services.AddFailover(builder.Configuration.GetSection("Failover"))
            .AddElection(BenchMember.Election)
            .AddLeaderService<BenchMember.Stopwatch>(BenchMember.Election);
        return builder.Build();
    }

    private static IEnumerable<KeyValuePair<string, string?>> Settings(string name, string[] ports)
    {
        yield return new("Failover:Member", name);
        yield return new($"Failover:Elections:{BenchMember.Election}:Priority", "1");
        foreach (var port in ports)
        {
            yield return new(string.Create(CultureInfo.InvariantCulture, $"Failover:Join:{Array.IndexOf(ports, port)}"), $"127.0.0.1:{port}");
        }
    }
}
