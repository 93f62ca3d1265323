using Failover;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

var builder = Host.CreateApplicationBuilder(args);
builder.Services.AddFailover(builder.Configuration.GetSection("Failover"))
    .AddElection("jobs")
    .AddLeaderLoop<Jobs>("jobs", TimeSpan.FromSeconds(5));
await builder.Build().RunAsync();

/// <summary>One round of work, which runs only on the leader.</summary>
internal sealed class Jobs : ILeaderRound
{
    public Task RunAsync(Leadership leadership, CancellationToken lost)
    {
        Console.WriteLine($"leading in term {leadership.Term}");
        return Task.CompletedTask;
    }
}
