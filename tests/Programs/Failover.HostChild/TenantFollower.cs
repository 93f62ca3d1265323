using System.Diagnostics;
using System.Globalization;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Hosting;

namespace Failover.HostChild;

/// <summary>
/// Reads the number of the first tenant from each line of standard input, and joins a range of tenants that begins there. Regularly prints
/// a timestamp and the leaderships that were still held after it.
/// </summary>
internal sealed class TenantFollower(IElectionGroups elections, IConfiguration configuration, IHostApplicationLifetime lifetime)
    : BackgroundService
{
    public const string Group = "tenant";

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        new Thread(Follow) { IsBackground = true }.Start();
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(200));
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            var at = Stopwatch.GetTimestamp();
            var held = elections.GetJoined(Group).Select(joined => joined.Leadership).OfType<Leadership>();
            Console.WriteLine($"holds {at} {string.Join(' ', held.Select(leadership => $"{leadership.Key!.Key}:{leadership.Term}"))} .");
        }
    }

    private void Follow()
    {
        var count = configuration.GetValue<int>("Tenants");
        while (Console.In.ReadLine() is { } line)
        {
            // Not awaited, so that the calls overlap as they would in a careless application.
            _ = elections.SetAsync(Group, Enumerable.Range(int.Parse(line, CultureInfo.InvariantCulture), count).Select(key => $"T{key}"));
        }

        lifetime.StopApplication();
    }
}
