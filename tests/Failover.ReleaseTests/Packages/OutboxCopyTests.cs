using System.Collections.Concurrent;
using System.Net;
using Failover.Testing;

namespace Failover.ReleaseTests.Packages;

/// <summary>Follows the section "Copy it" of the Outbox sample's README.</summary>
[Collection<PackedFeed>]
public sealed class OutboxCopyTests(PackedFeed packages)
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    [ExtraBuilds]
    public async Task A_copy_outside_the_repository_builds_on_the_packages_and_ships_an_order()
    {
        Requires.Linux("the README's shell commands");
        var copy = packages.PathOf("Outbox");
        var commands = ReadBlock("sh").Replace("../Outbox", $"'{copy}'", StringComparison.Ordinal);

        // The README's range must include the current version, but it excludes the prerelease version of these packages.
        var range = $"\"{new Version(PackedFeed.PlainVersion).Major}.*\"";
        Assert.Contains(range, ReadBlock("xml"), StringComparison.Ordinal);
        var project = ReadBlock("xml").Replace(range, $"\"{packages.Version}\"", StringComparison.Ordinal);
        await DotNet.RunProgramAsync("sh", Repository.Root, "-ec", commands);
        await File.WriteAllTextAsync(Path.Combine(copy, "Outbox.csproj"), project, Token);
        packages.WriteSources(copy);

        await DotNet.RunAsync(
            copy, "publish", "-o", "published", "-p:TreatWarningsAsErrors=true", "-p:NuGetAudit=false",
            $"-p:RestorePackagesPath={packages.PathOf("outbox-packages")}", $"-p:RestoreFallbackFolders={PackedFeed.MachinePackages}");

        await ShipOneOrderAsync(Path.Combine(copy, "published"));
    }

    private static string ReadBlock(string language)
    {
        var section = File.ReadAllText(Path.Combine(Repository.Root, "samples", "Outbox", "README.md")).Split("## Copy it")[1];
        return section.Split($"```{language}\n")[1].Split("```")[0];
    }

    private static async Task ShipOneOrderAsync(string folder)
    {
        using var port = new ReservedPort();
        using var http = new HttpClient();
        var url = $"http://127.0.0.1:{port.Number}";
        ConcurrentQueue<string> log = [];
        string[] settings =
        [
            $"--urls={url}", $"--Receiver={url}/shipments", $"--contentRoot={folder}", $"--Failover:DataDirectory={folder}/data",
            $"--ConnectionStrings:Sqlite=Data Source={folder}/shop.db", "--environment=Development",
        ];

        // ASP.NET Core would otherwise keep its data protection keys in the user's profile.
        var surroundings = new ProcessSurroundings { Environment = new Dictionary<string, string> { ["LOCALAPPDATA"] = folder } };
        await using var replica = MemberProcess.Start("copy", Path.Combine(folder, "Outbox.dll"), settings, log.Enqueue, surroundings);
        await WaitForLogAsync("Application started");

        using var response = await http.PostAsJsonAsync($"{url}/orders", new { product = "tea", quantity = 2 }, Token);

        Assert.Equal(HttpStatusCode.Created, response.StatusCode);
        await WaitForLogAsync("Shipped order");

        Task WaitForLogAsync(string text) =>
            Eventually.TrueAsync(() => log.Any(line => line.Contains(text, StringComparison.Ordinal)), () => string.Join('\n', log));
    }
}
