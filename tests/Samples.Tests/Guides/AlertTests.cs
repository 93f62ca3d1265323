using System.Diagnostics;
using System.Text.Json;
using System.Text.RegularExpressions;
using Failover.Testing;

namespace Samples.Tests.Guides;

/// <summary>Somebody is called when a cluster waits for a person.</summary>
public sealed partial class AlertTests
{
    private static CancellationToken Cancelled => TestContext.Current.CancellationToken;

    [Fact]
    public async Task One_member_tells_of_a_request_until_the_receiver_takes_it()
    {
        await using var receiver = await AlertReceiver.StartAsync(refusals: 1);
        await using var cluster = new TestCluster(
            3,
            failover => failover.AddElection("dispatcher", election => election.Promotion.Policy = "operator-approved"),
            options =>
            {
                TolerantTimings.ApplyWithStableCoordinator(options);
                options.Alerts.Webhook = receiver.Address;
                options.Alerts.VoterDownFor = TimeSpan.FromDays(1);
            });
        await cluster.StartAsync();
        var leader = await cluster.WaitForLeaderAsync("dispatcher");
        await cluster.WaitForCandidatesAsync("dispatcher");

        await cluster.CrashAsync(leader.Name);
        var refused = await receiver.NextAsync();
        var taken = await receiver.NextAsync();

        Assert.Equal(refused, taken);
        Assert.Equal(WithoutFigures(ShownInTheGuide()), WithoutFigures(taken));

        // The others looked several times meanwhile.
        await Task.Delay(TimeSpan.FromSeconds(3), TimeProvider.System, Cancelled);
        Assert.Empty(receiver.Others());
    }

    [Fact]
    public async Task It_is_told_when_nobody_leads_for_some_time()
    {
        await using var receiver = await AlertReceiver.StartAsync();
        await using var cluster = new TestCluster(
            1,
            failover => failover.AddElection("dispatcher"),
            options =>
            {
                TolerantTimings.Apply(options);
                (options.Alerts.Webhook, options.Alerts.NobodyLeadsFor) = (receiver.Address, TimeSpan.FromSeconds(1));
            });
        await cluster.StartAsync();
        var leader = await cluster.WaitForLeaderAsync("dispatcher");

        // Nobody else is there, and it is no candidate for 10 s.
        await leader.Election("dispatcher").ResignAsync("a test", Cancelled);

        // On a busy machine the first leader, too, may take a second.
        ReceivedAlert alert;
        do
        {
            alert = await receiver.NextAsync();
        }
        while (alert.Event != "nobody-leads" || alert.Id.Contains("-after-term-0-", StringComparison.Ordinal));

        Assert.Equal("dispatcher has had no leader for at least 1 s (resigned). To see why, run: failover explain dispatcher", alert.Text);
    }

    [Fact]
    public async Task A_member_without_a_majority_calls_a_program()
    {
        if (OperatingSystem.IsWindows())
        {
            Assert.Skip("The program is a shell script.");
            return;
        }

        var folder = Directory.CreateTempSubdirectory("failover-alert-");
        try
        {
            var program = Path.Combine(folder.FullName, "page");
            await File.WriteAllTextAsync(
                program, $"#!/bin/sh\nprintf '%s\\n' \"$1\" > {folder}/$$.text && cat > {folder}/$$.part && mv {folder}/$$.part {folder}/$$.json\n", Cancelled);
            File.SetUnixFileMode(program, UnixFileMode.UserRead | UnixFileMode.UserExecute);
            await using var cluster = new TestCluster(
                3,
                failover => failover.AddElection("dispatcher"),
                options => (options.Alerts.Command, options.Alerts.NobodyLeadsFor) = (program, TimeSpan.FromSeconds(3)));
            await cluster.StartAsync();
            await cluster.WaitForLeaderAsync("dispatcher");
            await cluster.WaitForCandidatesAsync("dispatcher");

            // On a busy machine the members may have called while the cluster formed.
            Array.ForEach(folder.GetFiles("*.json"), file => file.Delete());

            await cluster.CrashAsync("n1");
            await cluster.CrashAsync("n2");
            string? told = null;
            await cluster.WaitUntilAsync(
                () => (told = folder.GetFiles("*.json").Select(file => file.FullName).FirstOrDefault(file => Read(file) is { Member: "n3", Event: "no-majority" }))
                    is not null,
                () => "n3 has not called the program");

            Assert.StartsWith("n3 has had no session in cluster", Read(told!).Text, StringComparison.Ordinal);
            Assert.Equal(Read(told!).Text, (await File.ReadAllTextAsync(Path.ChangeExtension(told!, "text"), Cancelled)).TrimEnd());
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    /// <summary>The script runs with a curl that only prints its arguments.</summary>
    [Theory]
    [InlineData(null, "\"event_action\":\"trigger\",\"dedup_key\":\"shop/request-7-1\"")]
    [InlineData("shop/request-7-1", "\"event_action\":\"resolve\",\"dedup_key\":\"shop/request-7-1\"")]
    public async Task The_PagerDuty_script_of_the_guide_opens_and_closes_an_incident(string? ends, string sent)
    {
        Requires.Unix("a POSIX shell");
        Assert.SkipUnless(File.Exists("/usr/bin/jq"), "jq is not installed.");
        using var folder = new TempDirectory();
        var guide = await File.ReadAllTextAsync(Path.Combine(Repository.Root, "docs/operations/monitoring.md"), Cancelled);
        var script = Script().Matches(guide).Single().Value;
        var tooLongForSummary = new string('x', 1025);
        var program = await WriteProgramAsync(folder, "page", script);
        foreach (var exitCode in new[] { 0, 22 })
        {
            await WriteProgramAsync(folder, "curl", $"#!/bin/sh\nprintf '%s\\n' \"$@\"\nexit {exitCode}\n");
            using var process = Process.Start(new ProcessStartInfo(program, ["text"])
            {
                Environment = { ["PATH"] = $"{folder.FullName}:/usr/bin:/bin", ["PAGER_KEY"] = "k" },
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
            })!;
            await process.StandardInput.WriteAsync(
                $$"""{ "id": "{{(ends is null ? "shop/request-7-1" : "over")}}", "member": "n2", "text": "{{tooLongForSummary}}"{{(ends is null ? "" : $", \"ends\": [\"{ends}\"]")}} }""");
            process.StandardInput.Close();

            var arguments = await process.StandardOutput.ReadToEndAsync(Cancelled);
            Assert.Contains(sent, arguments, StringComparison.Ordinal);
            Assert.DoesNotContain(tooLongForSummary, arguments, StringComparison.Ordinal);
            await process.WaitForExitAsync(Cancelled);
            Assert.Equal(exitCode == 0, process.ExitCode == 0);
        }
    }

    private static async Task<string> WriteProgramAsync(TempDirectory folder, string name, string text)
    {
        var path = folder.PathOf(name);
        await File.WriteAllTextAsync(path, text, Cancelled);
        if (!OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(path, UnixFileMode.UserRead | UnixFileMode.UserExecute | UnixFileMode.UserWrite);
        }

        return path;
    }

    private static ReceivedAlert ShownInTheGuide() =>
        Parse(Example().Match(File.ReadAllText(Path.Combine(Repository.Root, "docs/operations/monitoring.md"))).Value);

    private static ReceivedAlert Read(string file) => Parse(File.ReadAllText(file));

    private static ReceivedAlert Parse(string json) => JsonSerializer.Deserialize<ReceivedAlert>(json, JsonSerializerOptions.Web)!;

    /// <summary>Names, numbers and the cause differ from run to run.</summary>
    private static string WithoutFigures(ReceivedAlert alert)
    {
        // The text keeps its words, because the CLI has the same name as the default cluster.
        var renamed = alert with { Cluster = "shop", Id = alert.Id.Replace(alert.Cluster, "shop", StringComparison.Ordinal) };
        return Figure().Replace(renamed.ToString(), "…");
    }

    [GeneratedRegex(@"(?<=^```json\n)\{\s*""id"".*?(?=^```)", RegexOptions.Singleline | RegexOptions.Multiline)]
    private static partial Regex Example();

    [GeneratedRegex(@"(?<=^```bash\n).*?(?=^```)", RegexOptions.Singleline | RegexOptions.Multiline)]
    private static partial Regex Script();

    [GeneratedRegex(@"\d+|\([^)]*\)")]
    private static partial Regex Figure();
}
