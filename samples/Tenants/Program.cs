using System.Text.RegularExpressions;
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
internal sealed partial class TenantFile(IConfiguration configuration) : IElectionKeySource
{
    public async Task<IReadOnlyCollection<string>> GetKeysAsync(CancellationToken cancellationToken)
    {
        var lines = await File.ReadAllLinesAsync(configuration["Tenants"] ?? "tenants.txt", cancellationToken);

        // An editor empties the file before it saves it, and that must not stop every tenant.
        return lines.All(string.IsNullOrWhiteSpace)
            ? throw new IOException("The tenant file is empty. To serve no tenants, keep a line that starts with #.")
            : [.. lines.Select((line, index) => ReadTenant(line, index + 1)).Where(tenant => tenant.Length > 0)];
    }

    /// <summary>Returns the tenant of a line, or an empty string. Throws if in doubt, because a guess would start a wrong tenant.</summary>
    private static string ReadTenant(string line, int number)
    {
        // Files that were joined have a byte order mark in the middle.
        var tenant = Comment().Replace(line.TrimStart('\uFEFF'), "").Trim();

        // Invalid bytes decode as U+FFFD. UTF-16 within UTF-8 has null characters, and an 8-bit CRLF within UTF-16 decodes as U+0A0D.
        if (tenant.Contains('\uFFFD', StringComparison.Ordinal) || line.AsSpan().ContainsAny('\0', '\u0A0D'))
        {
            throw new InvalidDataException(
                $"Line {number} of the tenant file is in another encoding, such as Windows-1252 or the UTF-16 that PowerShell 5 appends. " +
                "Type the line again, and save the file as UTF-8.");
        }

        if (tenant.Contains(" #", StringComparison.Ordinal) || tenant.Contains('\t', StringComparison.Ordinal))
        {
            throw new InvalidDataException($"Line {number} of the tenant file is ambiguous: '{tenant}'. Put ' # ' before a comment.");
        }

        return tenant.Any(char.IsControl)
            ? throw new InvalidDataException($"Line {number} of the tenant file has a control character, such as a color code. Type it again.")
            : tenant;
    }

    /// <summary>Matches a line that starts with #, and the rest of a line from a # that stands alone.</summary>
    [GeneratedRegex(@"^\s*#.*|\s#(\s.*)?$")]
    private static partial Regex Comment();
}

/// <summary>Runs once for each tenant, on the member that leads it.</summary>
/// <remarks>For work that repeats, use <c>AddLeaderLoop</c> instead: docs/guides/election-groups.md.</remarks>
internal sealed class TenantWorker(ElectionKey tenant) : LeaderService
{
    protected override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
    {
        Console.WriteLine($"{tenant.Key} started in term {leadership.Term}");
        await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        Console.WriteLine($"{tenant.Key} stopped");
    }
}
