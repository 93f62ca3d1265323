using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Failover.Benchmarks.Compared.Members;

/// <summary>A process that prints when its leadership begins and ends, like <see cref="BenchMember"/>.</summary>
internal sealed class ElectedHost(IElection elected) : BackgroundService
{
    public static async Task RunAsync(IElection elected)
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Logging.SetMinimumLevel(LogLevel.Error).AddSimpleConsole();
        builder.Services.AddHostedService(_ => new ElectedHost(elected));
        EndWithInput();
        await builder.Build().RunAsync();
    }

    /// <summary>Exits when standard input closes, so that no member outlives the benchmark.</summary>
    public static void EndWithInput() => new Thread(() =>
    {
        while (Console.In.ReadLine() is not null)
        {
        }

        Environment.Exit(0);
    })
    {
        IsBackground = true,
    }.Start();

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        for (var number = 1L; !stoppingToken.IsCancellationRequested; number++)
        {
            await elected.LeadAsync(lost => ActAsync(number, lost), stoppingToken);
        }
    }

    private static async Task ActAsync(long number, CancellationToken lost)
    {
        BenchMember.Print("began", number);
        await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        BenchMember.Print("ended", number);
    }
}
