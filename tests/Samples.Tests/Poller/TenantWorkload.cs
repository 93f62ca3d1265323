using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Logging;
using Samples.Tests.Docs;

namespace Samples.Tests.Poller;

/// <summary>The tenant worker. The items belong to three tenants in turn, and an import service completes one tenant's items.</summary>
internal sealed class TenantWorkload : ProxiedWorkload
{
    private const string Adapter =
        """
        sealed class Adapter(Func<CancellationToken, Task<List<string>>> list) : ITenantStore
        {
            public Task<List<string>> ListAsync(CancellationToken cancellationToken) => list(cancellationToken);
        }
        """;

    private static readonly byte[] Compiled =
        new DocsPage("docs/guides/election-groups.md", edit: code => code + Adapter).CompileApplication("class ImportWorker");

    private WebApplication? _imports;

    public override string Service => "ImportWorker";

    public override byte[] Guide => Compiled;

    public override IReadOnlyList<string> Elections => ["tenant~t0", "tenant~t1", "tenant~t2"];

    public override string OutageCause => "HttpRequestException: Connection refused";

    public override string BadItemCause => "500 (Internal Server Error)";

    public override async Task<string[]> StartAsync()
    {
        await Database.QueryAsync("CREATE TABLE tenant (name) AS VALUES ('t0'), ('t1'), ('t2'); GRANT ALL ON tenant TO shop");
        var builder = WebApplication.CreateSlimBuilder(["--urls=http://127.0.0.1:0"]);
        builder.Logging.ClearProviders();
        _imports = builder.Build();
        _imports.MapPost("/imports", (Import import) => Database.QueryAsync(
            $"UPDATE item SET done_by = 'term {import.Term}' WHERE done_by IS NULL AND 't' || id % 3 = '{import.Key}'"));
        await _imports.StartAsync(Token);
        return [$"--ImportUrl=http://127.0.0.1:{StartProxy(new Uri(_imports.Urls.Single()).Port)}"];
    }

    public override async ValueTask DisposeAsync()
    {
        await (_imports?.DisposeAsync() ?? ValueTask.CompletedTask);
        await base.DisposeAsync();
    }

    private sealed record Import(string Key, long Term);
}
