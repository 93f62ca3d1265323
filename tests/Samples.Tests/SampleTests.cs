using System.Net;
using System.Text;
using Failover.Testing;

namespace Samples.Tests;

/// <summary>Each small sample does what a reader expects of it, by one command.</summary>
public sealed class SampleTests
{
    private static CancellationToken Cancelled => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Minimal_leads_without_any_settings()
    {
        await using var sample = new RunningSample("Minimal");
        await sample.LineAsync("leading in term 1");
    }

    [Fact]
    public async Task Partitions_runs_every_partition_on_a_single_member()
    {
        await using var sample = new RunningSample("Partitions");
        for (var index = 0; index < 6; index++)
        {
            await sample.LineAsync($"orders.{index} started in term");
        }
    }

    [Fact]
    public async Task Tenants_follows_its_file_however_an_editor_saves_it()
    {
        using var directory = new TempDirectory();
        var file = Path.Combine(directory.FullName, "tenants.txt");
        File.Copy(Path.Combine(Repository.Root, "samples", "Tenants", "tenants.txt"), file);
        await using var sample = new RunningSample("Tenants", $"--Tenants={file}");
        await LineAsync("acme started in term 1");

        await SaveAsync("bom\r\n\r\n  acme \r\n", new UTF8Encoding(encoderShouldEmitUTF8Identifier: true));
        await LineAsync("bom started in term");
        await LineAsync("contoso stopped");
        await SaveAsync("utf-16\r\nacme\r\n \r\n", Encoding.Unicode);
        await LineAsync("utf-16 started in term");
        await SaveAsync("acme  # a note\nC# shop\t# another\n", Encoding.UTF8);
        await LineAsync("C# shop started in term");
        await SaveAsync("", Encoding.ASCII);
        await sample.LineAsync("The tenant file is empty");

        Assert.DoesNotContain("acme stopped", sample.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("invalid keys", sample.Output, StringComparison.Ordinal);

        Task LineAsync(string start) => sample.LineAsync(line => line.StartsWith(start, StringComparison.Ordinal), $"'{start}'");

        Task SaveAsync(string text, Encoding encoding) => Eventually.TrueAsync("the file is saved", async () =>
        {
            try
            {
                await File.WriteAllTextAsync(file, text, encoding, Cancelled);
                return true;
            }
            catch (IOException)
            {
                // The sample is reading it.
                return false;
            }
        });
    }

    /// <summary>The contents are bytes, written as Latin-1.</summary>
    [Theory]
    [InlineData("acme\r\nM\u00FCller\r\n", "Line 2 of the tenant file is in another encoding")]
    [InlineData("acme\r\nn\0e\0w\0\r\0\n\0", "Line 2 of the tenant file is in another encoding")]
    [InlineData("\u00FF\u00FEa\0\r\0\n\0next\r\n", "Line 2 of the tenant file is in another encoding")]
    [InlineData("acme\nglobex #2\n", "Line 2 of the tenant file is ambiguous")]
    [InlineData("acme\n\e[32mglobex\e[0m\n", "Line 2 of the tenant file has a control character")]
    public async Task Tenants_names_a_line_that_it_cannot_read_and_starts_no_tenant(string bytes, string message)
    {
        using var directory = new TempDirectory();
        await File.WriteAllBytesAsync(directory.PathOf("tenants.txt"), Encoding.Latin1.GetBytes(bytes), Cancelled);
        await using var sample = new RunningSample("Tenants", $"--Tenants={directory.PathOf("tenants.txt")}");

        await sample.LineAsync(message);

        Assert.DoesNotContain("started in term", sample.Output, StringComparison.Ordinal);
    }

    /// <summary>As docs/getting-started.md has it: first alone, then with two others, then one is killed.</summary>
    [Fact]
    public async Task Minimal_becomes_one_of_three_whose_terms_go_on()
    {
        var data = Directory.CreateTempSubdirectory("failover-start-");
        ReservedPort[] ports = [new(), new(), new()];
        List<RunningSample> members = [];
        try
        {
            await using (var alone = new RunningSample("Minimal", $"--Failover:DataDirectory={data.FullName}"))
            {
                await alone.LineAsync("leading in term 1");
            }

            string[] list = [.. ports.Select((port, member) => $"--Failover:Members:n{member + 1}=127.0.0.1:{port.Number}")];
            members.Add(new RunningSample("Minimal", ["--Failover:Member=n1", .. list, $"--Failover:DataDirectory={data.FullName}"]));
            members.Add(new RunningSample("Minimal", ["--Failover:Member=n2", .. list]));
            members.Add(new RunningSample("Minimal", ["--Failover:Member=n3", .. list]));
            var (leader, term) = await RunningSample.LeaderAsync(members, afterTerm: 1);

            await leader.DisposeAsync();
            await RunningSample.LeaderAsync(members.Where(member => member != leader), term);
        }
        finally
        {
            foreach (var member in members)
            {
                await member.DisposeAsync();
            }

            Array.ForEach(ports, port => port.Dispose());
            data.Delete(recursive: true);
        }
    }

    /// <summary>The new machines are started first, while the old one still leads alone: they wait until it has the same list.</summary>
    [LongFact]
    public async Task Minimal_takes_in_new_members_that_were_started_before_it_got_their_list()
    {
        var data = Directory.CreateTempSubdirectory("failover-start-");
        ReservedPort[] ports = [new(), new(), new()];
        List<RunningSample> members = [];
        try
        {
            string[] list = [.. ports.Select((port, member) => $"--Failover:Members:n{member + 1}=127.0.0.1:{port.Number}")];
            string[] first = ["--Failover:Member=n1", $"--Failover:DataDirectory={data.FullName}"];
            await using (var alone = new RunningSample("Minimal", [.. first, list[0]]))
            {
                await alone.LineAsync("leading in term 1");
                members.Add(new RunningSample("Minimal", ["--Failover:Member=n2", .. list]));
                members.Add(new RunningSample("Minimal", ["--Failover:Member=n3", .. list]));
                foreach (var member in members)
                {
                    await member.LineAsync("has waited for n1 for");
                }
            }

            members.Add(new RunningSample("Minimal", [.. first, .. list]));
            await RunningSample.LeaderAsync(members, afterTerm: 1);
        }
        finally
        {
            foreach (var member in members)
            {
                await member.DisposeAsync();
            }

            Array.ForEach(ports, port => port.Dispose());
            data.Delete(recursive: true);
        }
    }

    [Fact]
    public async Task Web_shows_who_leads_its_health_and_the_dashboard()
    {
        await using var sample = new RunningSample("Web", "--urls=http://127.0.0.1:0");
        var listening = await sample.LineAsync("Now listening on: ");
        await sample.LineAsync("leading in term 1");
        using var client = new HttpClient { BaseAddress = new Uri(listening[listening.IndexOf("http", StringComparison.Ordinal)..]) };

        Assert.Contains("\"isLeader\":true", await client.GetStringAsync("/", Cancelled), StringComparison.Ordinal);
        foreach (var path in (string[])["/health/live", "/health/ready", "/failover/", "/failover/status"])
        {
            using var answer = await client.GetAsync(path, Cancelled);
            Assert.True(answer.StatusCode == HttpStatusCode.OK, $"{path} answers {answer.StatusCode}");
        }
    }
}
