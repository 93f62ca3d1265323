using Failover;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

var builder = Host.CreateApplicationBuilder(args);
builder.Services.AddFailover(builder.Configuration.GetSection("Failover"))
    .AddElectionGroup("tenant", tenant => tenant.BalanceDelay = TimeSpan.FromSeconds(5))
    .UseKeys<TenantFile>("tenant", TimeSpan.FromSeconds(1))
    .AddLeaderService<TenantWorker>("tenant");
await builder.Build().RunAsync();

/// <summary>Runs on every member. If it throws, the member keeps its tenants.</summary>
internal sealed class TenantFile(IConfiguration configuration) : IElectionKeySource
{
    public async Task<IReadOnlyCollection<string>> GetKeysAsync(CancellationToken cancellationToken)
    {
        var lines = await File.ReadAllLinesAsync(configuration["Tenants"] ?? "tenants.txt", cancellationToken);

        // An editor empties the file before it saves it, and that must not stop every tenant.
        return lines.Length == 0
            ? throw new IOException("The tenant file is empty. To serve no tenants, keep a line that starts with #.")
            : [.. lines.Select(line => line.Trim()).Where(line => line.Length > 0 && !line.StartsWith('#'))];
    }
}

/// <summary>Runs once for each tenant, on the member that leads it.</summary>
internal sealed class TenantWorker(ElectionKey tenant) : LeaderService
{
    protected override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
    {
        Console.WriteLine($"{tenant.Key} started in term {leadership.Term}");
        await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        Console.WriteLine($"{tenant.Key} stopped");
    }
}
