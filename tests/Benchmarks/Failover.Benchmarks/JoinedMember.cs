using System.Globalization;
using Failover.Operations;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Failover.Benchmarks;

/// <summary>A non-voting member. It has a higher priority than the voters, so it becomes the next leader.</summary>
internal static class JoinedMember
{
    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(100);

    public static async Task RunAsync(string name, string[] ports)
    {
        BenchMember.EndWithInput();
        var host = Create(name, ports);
        var operations = host.Services.GetRequiredService<IFailoverOperations>();
        var running = host.RunAsync();
        while (!operations.Status.HasSession)
        {
            await Task.Delay(Poll, TimeProvider.System);
        }

        BenchMember.Print("joined", 0);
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
