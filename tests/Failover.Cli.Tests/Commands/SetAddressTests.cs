using System.IO.Compression;
using System.Text.Json.Nodes;

namespace Failover.Cli.Tests.Commands;

/// <summary>Offline address corrections in a directory that release f416d8c wrote. The voters are n1, n2 and n4.</summary>
public sealed class SetAddressTests : IDisposable
{
    private readonly TempDirectory _root = new();

    public SetAddressTests() =>
        ZipFile.ExtractToDirectory(Path.Combine(AppContext.BaseDirectory, "Fixtures", "released-f416d8c.zip"), _root.FullName);

    private string First => _root.PathOf("n1");

    private string VotersFile => Path.Combine(First, "voters");

    public void Dispose() => _root.Dispose();

    [Fact]
    public async Task Only_the_addresses_change()
    {
        var before = JsonNode.Parse(File.ReadLines(VotersFile).First())!;

        Assert.Equal(0, await new Tool().RunAsync("set-address", First, "n1=one.example:7101,n2=two.example:7101"));

        var after = JsonNode.Parse(File.ReadLines(VotersFile).First())!;
        foreach (var (voter, address) in before["Voters"]!.AsArray().Zip(["one.example:7101", "two.example:7101"]))
        {
            (voter!["Address"], voter["IsAddressGiven"]) = (address, true);
        }

        Assert.True(JsonNode.DeepEquals(before, after), after.ToJsonString());
        Assert.Equal(0, await new Tool().RunAsync("doctor", First));
    }

    [Theory]
    [InlineData("n2=two.example:7101 --dry-run", 0, "members move n2 two.example:7101")]
    [InlineData("n3=two.example:7101", 1, "'n3' is not a voter")]
    [InlineData("n1=localhost:1 n2=127.0.0.1:1", 1, "would have the same address")]
    [InlineData("n2=two.example", 2, "must be host:port")]
    [InlineData("two.example:7101", 2, "must be name=host:port")]
    public async Task A_dry_run_or_a_mistake_changes_nothing(string arguments, int exitCode, string message)
    {
        var before = await File.ReadAllBytesAsync(VotersFile, TestContext.Current.CancellationToken);
        var tool = new Tool();

        Assert.Equal(exitCode, await tool.RunAsync(["set-address", First, .. arguments.Split(' ')]));

        Assert.Contains(message, tool.Error.Text, StringComparison.Ordinal);
        Assert.Equal(before, await File.ReadAllBytesAsync(VotersFile, TestContext.Current.CancellationToken));
    }

    [Fact]
    public async Task A_running_member_must_be_stopped_first()
    {
        await using var held = new FileStream(Path.Combine(First, "lock"), FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        var tool = new Tool();

        Assert.Equal(1, await tool.RunAsync("set-address", First, "n2=two.example:7101"));

        Assert.Contains("is using it", tool.Error.Text, StringComparison.Ordinal);
    }
}
