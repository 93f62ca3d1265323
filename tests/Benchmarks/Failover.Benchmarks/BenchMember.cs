using System.Globalization;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Failover.Benchmarks;

/// <summary>A minimal member whose leader service prints when it starts and stops.</summary>
internal static class BenchMember
{
    public const string Election = "bench";

    /// <summary>The environment variable that names a folder of certificates.</summary>
    public const string Certificates = "FAILOVER_BENCH_CERTIFICATES";

    /// <summary>The minimum log level, which is Error unless FAILOVER_BENCH_LOG is set.</summary>
    public static readonly LogLevel Level =
        Enum.TryParse<LogLevel>(Environment.GetEnvironmentVariable("FAILOVER_BENCH_LOG"), out var level) ? level : LogLevel.Error;

    public static async Task RunAsync(string name, string directory, string[] ports)
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Configuration.AddInMemoryCollection(Settings(name, directory, ports)).AddEnvironmentVariables();
        builder.Logging.SetMinimumLevel(Level).AddSimpleConsole(options =>
        {
            options.SingleLine = true;
            options.TimestampFormat = "HH:mm:ss.fff ";
        });
        builder.Services.AddFailover(builder.Configuration.GetSection("Failover"))
            .AddElection(Election)
            .AddLeaderService<Stopwatch>(Election);
        builder.Services.AddHostedService<InputCommands>();
        await builder.Build().RunAsync();
    }

    /// <summary>Exits when standard input closes, so that no member outlives the benchmark.</summary>
    public static void EndWithInput() => new Thread(ReadToEnd) { IsBackground = true }.Start();

    public static void Print(string what, long number) =>
        Console.Out.WriteLine(string.Create(CultureInfo.InvariantCulture, $"{what} {number} {System.Diagnostics.Stopwatch.GetTimestamp()}"));

    public static IEnumerable<KeyValuePair<string, string?>> Settings(string name, string directory, string[] ports)
    {
        yield return new("Failover:Member", name);
        yield return new("Failover:DataDirectory", directory);
        for (var i = 0; i < ports.Length; i++)
        {
            yield return new($"Failover:Members:n{i + 1}", $"127.0.0.1:{ports[i]}");
        }

        if (Environment.GetEnvironmentVariable(Certificates) is { } certificates)
        {
            yield return new("Failover:Tls:Certificate", Path.Combine(certificates, $"{name}.pfx"));
            yield return new("Failover:Tls:Authority", Path.Combine(certificates, "ca.crt"));
        }
    }

    private static void ReadToEnd()
    {
        while (Console.In.ReadLine() is not null)
        {
            // Only the end of the input matters.
        }

        Environment.Exit(0);
    }

    /// <summary>Prints when a leadership begins and ends.</summary>
    internal sealed class Stopwatch : LeaderService
    {
        protected internal override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
        {
            Print("began", leadership.Term);
            await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            Print("ended", leadership.Term);
        }
    }
}
