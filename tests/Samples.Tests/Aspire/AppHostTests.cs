using System.Diagnostics;
using System.Reflection;
using System.Xml.Linq;

namespace Samples.Tests.Aspire;

/// <summary>As docs/deploy/aspire.md has it: one command starts everything, and a replica that leads is killed.</summary>
public sealed class AppHostTests : IDisposable
{
    private static readonly TimeSpan HangTimeout = TimeSpan.FromMinutes(5);

    private readonly TempDirectory _home = new();
    private readonly TempDirectory _tools = new();
    private readonly HttpClient _client = new();

    /// <summary>What each member that runs answered last, for the message of a failure.</summary>
    private readonly SortedDictionary<string, string> _answers = [];

    [LongFact]
    public async Task The_next_replica_leads_and_the_dashboard_has_heard_of_all()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "The replicas are found in /proc.");
        Requires.Sdk("Aspire, which starts the replicas with 'dotnet run'");
        await BuildAsync();
        var started = new OrchestratedProcesses(_home.FullName);
        try
        {
            await using var host = new RunningSample("AppHost", [], new Dictionary<string, string>
            {
                ["HOME"] = _home.FullName,
                ["XDG_DATA_HOME"] = "",

                // Aspire builds Web. That build needs the user's NuGet settings and packages, and must leave no server running.
                ["DOTNET_CLI_HOME"] = Environment.GetEnvironmentVariable("DOTNET_CLI_HOME")
                    ?? Environment.GetFolderPath(Environment.SpecialFolder.UserProfile),
                ["DOTNET_CLI_USE_MSBUILD_SERVER"] = "0",
                ["MSBUILDDISABLENODEREUSE"] = "1",
                ["UseSharedCompilation"] = "false",

                ["ASPNETCORE_URLS"] = "http://127.0.0.1:0",
                ["ASPIRE_ALLOW_UNSECURED_TRANSPORT"] = "true",
                ["ASPIRE_DASHBOARD_OTLP_ENDPOINT_URL"] = "http://127.0.0.1:0",
                ["ASPIRE_DASHBOARD_TELEMETRY_OPTOUT"] = "true",
                ["ASPIRE_DASHBOARD_UNSECURED_ALLOW_ANONYMOUS"] = "true",
                ["ASPIRE_RESOURCE_SERVICE_ENDPOINT_URL"] = "http://127.0.0.1:0",
                ["ASPIRE_VERSION_CHECK_DISABLED"] = "true",
                ["DcpPublisher__RandomizePorts"] = "true",
            });
            var listening = await host.LineAsync("Now listening on: ");
            var dashboard = new Uri(listening[listening.IndexOf("http", StringComparison.Ordinal)..]);

            var first = await LeaderAsync(started, afterTerm: 0);
            using (var leader = Process.GetProcessById(first.Process))
            {
                leader.Kill();
            }

            var next = await LeaderAsync(started, first.Term);
            Assert.NotEqual(first.Process, next.Process);
            await UntilAsync("the dashboard has logs, traces and metrics of all", async () =>
                await _client.GetFromJsonAsync<Telemetry[]>(new Uri(dashboard, "/api/telemetry/resources"), TestContext.Current.CancellationToken)
                    is { Length: 8 } all && all.All(member => member is { HasLogs: true, HasTraces: true, HasMetrics: true }) ? all : null);
        }
        finally
        {
            await UntilAsync("all processes have ended", () => Task.FromResult(started.Any() ? null : started));
        }
    }

    public void Dispose()
    {
        _client.Dispose();
        _home.Dispose();
        _tools.Dispose();
    }

    /// <summary>Builds the sample with the matching Aspire CLI, which the solution does not require.</summary>
    private async Task BuildAsync()
    {
        var project = Path.Combine(Repository.Root, "samples", "AppHost", "AppHost.csproj");
        var version = XElement.Load(Path.Combine(Repository.Root, "Directory.Packages.props")).Descendants("AspireVersion").Single().Value;
        await DotNet.RunAsync(Repository.Root, "tool", "install", "Aspire.Cli", "--version", version, "--tool-path", _tools.FullName);

        var configuration = typeof(AppHostTests).Assembly.GetCustomAttribute<AssemblyConfigurationAttribute>()!.Configuration;
        var path = $"{_tools.FullName}{Path.PathSeparator}{Environment.GetEnvironmentVariable("PATH")}";
        await DotNet.RunProgramAsync("dotnet", Repository.Root, ["build", project, "-c", configuration], ("PATH", path));
    }

    /// <summary>Waits for a replica that says of itself that it leads.</summary>
    private Task<Leader> LeaderAsync(OrchestratedProcesses started, long afterTerm) => UntilAsync($"one leads after term {afterTerm}", async () =>
    {
        _answers.Clear();
        foreach (var (process, settings) in started.Members())
        {
            var status = await AskAsync(settings["Failover__Member"], new Uri(settings["ASPNETCORE_URLS"]));
            if (status is { IsLeader: true } && status.Term > afterTerm)
            {
                Assert.Equal(settings["Failover__Member"], status.Leader);
                Assert.StartsWith("web-", status.Leader, StringComparison.Ordinal);
                return new Leader(process, status.Term);
            }
        }

        return null;
    });

    /// <summary>Null where a member does not answer: that must not keep the others from being asked.</summary>
    private async Task<Status?> AskAsync(string member, Uri address)
    {
        try
        {
            var status = await _client.GetFromJsonAsync<Status>(address, TestContext.Current.CancellationToken);
            _answers[member] = $"{status}";
            return status;
        }
        catch (HttpRequestException error)
        {
            _answers[member] = error.Message;
            return null;
        }
    }

    /// <summary>Asks until there is an answer. What does not listen yet, or has just been killed, has none.</summary>
    private async Task<T> UntilAsync<T>(string description, Func<Task<T?>> ask)
        where T : class
    {
        using var patience = new CancellationTokenSource(HangTimeout);
        while (true)
        {
            try
            {
                if (await ask() is { } answer)
                {
                    return answer;
                }
            }
            catch (HttpRequestException) when (!patience.IsCancellationRequested)
            {
            }

            Assert.False(patience.IsCancellationRequested, $"It never came about that {description}. Members: {string.Join(", ", _answers)}");
            await Task.Delay(TimeSpan.FromMilliseconds(200), TimeProvider.System, TestContext.Current.CancellationToken);
        }
    }

    private sealed record Leader(int Process, long Term);

    private sealed record Status(bool IsLeader, long Term, string? Leader);

    private sealed record Telemetry(bool HasLogs, bool HasTraces, bool HasMetrics);
}
