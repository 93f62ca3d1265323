using Failover;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

var builder = Host.CreateApplicationBuilder(args);
builder.Services.AddFailover(builder.Configuration.GetSection("Failover"))
    .AddElection("jobs")
    .AddLeaderService<Jobs>("jobs");
await builder.Build().RunAsync();

/// <summary>Runs only on the leader.</summary>
internal sealed class Jobs : LeaderService
{
    protected override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
    {
        Console.WriteLine($"leading in term {leadership.Term}");
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(5));
        while (await timer.WaitForNextTickAsync(lost))
        {
            Console.WriteLine($"working in term {leadership.Term}");
        }
    }
}
