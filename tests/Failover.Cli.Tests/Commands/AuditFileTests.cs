using Failover.Testing;

namespace Failover.Cli.Tests.Commands;

/// <summary><c>failover serve</c> and <c>run</c> archive the audit trail.</summary>
public sealed class AuditFileTests : ProcessTests
{
    private readonly TempDirectory _folder = new();
    private readonly ReservedPort _port = new();

    protected override void CleanUp()
    {
        _port.Dispose();
        _folder.Dispose();
    }

    [Theory]
    [InlineData("serve", "--audit-file")]
    [InlineData("serve", "--AuditTrail:File")]
    [InlineData("run", "--audit-file")]
    public async Task The_file_receives_the_records_and_can_be_verified(string command, string option)
    {
        using var http = new ReservedPort();
        var (file, url) = (_folder.PathOf("data/audit.jsonl"), $"http://127.0.0.1:{http.Number}");
        string[] options =
        [
            "--member=n1", $"--members=n1=127.0.0.1:{_port.Number}", "--data", _folder.PathOf("data"), option, file, "--http", url,
            "--anonymous", "--Logging:LogLevel:Default=None", "--Failover:WarmUp=false",
        ];
        string[] arguments = command == "run" ? ["run", "jobs", .. options, "--", .. ToolProcess.Worker, "idle"] : ["serve", .. options];
        using var member = ToolProcess.Start([.. ToolProcess.Cli, .. arguments]);
        try
        {
            await DrainAsync(url).SoonAsync();
            await Eventually.TrueAsync(
                () => Read(file).Contains("a new disk", StringComparison.Ordinal) && Read(file).EndsWith('\n'), () => Read(file));
        }
        finally
        {
            member.Kill();
            await member.WaitForExitAsync(TestContext.Current.CancellationToken);
        }

        var verify = new Tool();
        Assert.True(await verify.RunAsync("audit", "verify", "--file", file) == 0, verify.Error.Text);
    }

    [Fact]
    public async Task A_data_directory_that_holds_only_the_file_counts_as_empty()
    {
        var (before, after) = (new Tool(), new Tool());
        await before.RunAsync("doctor", _folder.FullName);
        await File.WriteAllTextAsync(_folder.PathOf("audit.jsonl"), "", TestContext.Current.CancellationToken);

        await after.RunAsync("doctor", _folder.FullName);

        Assert.Equal((before.Out.Text, before.Error.Text), (after.Out.Text, after.Error.Text));
    }

    private static async Task DrainAsync(string url)
    {
        while (await new Tool().RunAsync("drain", "n1", "--reason", "a new disk", "--yes", "--server", url) != 0)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(50), TimeProvider.System, TestContext.Current.CancellationToken);
        }
    }

    private static string Read(string file)
    {
        try
        {
            using var reader = new StreamReader(File.Open(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite));
            return reader.ReadToEnd();
        }
        catch (IOException)
        {
            // The member has not created it yet.
            return "";
        }
    }
}
