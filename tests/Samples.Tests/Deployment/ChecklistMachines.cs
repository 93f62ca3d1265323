using System.Diagnostics;

namespace Samples.Tests.Deployment;

/// <summary>The machines of the production checklist. Each has a network namespace, and a folder as its disk.</summary>
internal sealed class ChecklistMachines : IAsyncDisposable
{
    /// <summary>It also runs the webhook's receiver, so it has that host name.</summary>
    public const string Workstation = "hooks";

    private static readonly string[] Names = ["shop1", "shop2", "shop3", "web1", "web2", Workstation];
    private static readonly string[] MachineFolders = ["/etc/failover", "/etc/shop", "/var/lib/failover"];
    private static readonly string[] Tools = ["bash", "curl", "jq", "openssl", "prometheus", "python3"];
    private static readonly TimeSpan HangTimeout = TimeSpan.FromMinutes(3);

    /// <summary>Provides the CLI, and answers its prompts. Like an operator, it approves again if the evidence has just changed.</summary>
    private static readonly string Prelude =
        $$"""
        cli() { dotnet '{{RunningSample.PathOf("Failover.Cli")}}' "$@"; }
        failover() {
          case $1 in
            approve) until cli "$@" --yes; do [ $? = 4 ] || return 1; done ;;
            drill) cli "$@" --yes ;;
            *) cli "$@" ;;
          esac
        }
        """;

    private readonly TempDirectory _disks = new();
    private readonly List<(string Machine, ShellSession Session)> _services = [];
    private readonly NamedHosts _hosts;

    private ChecklistMachines(NamedHosts hosts)
    {
        _hosts = hosts;
    }

    /// <summary>The database that the replicas share.</summary>
    public string Database => _disks.PathOf("shop.db");

    /// <summary>Creates the machines, or skips the test if the platform cannot.</summary>
    public static async Task<ChecklistMachines> CreateAsync()
    {
        Requires.Linux("network namespaces");
        var path = Environment.GetEnvironmentVariable("PATH")!.Split(Path.PathSeparator);
        foreach (var tool in Tools)
        {
            Assert.SkipUnless(path.Any(folder => File.Exists(Path.Combine(folder, tool))), $"{tool} is not installed.");
        }

        var machines = new ChecklistMachines(await NamedHosts.CreateAsync(Names.Length));
        machines._hosts.Name([.. Names.Select(name => $"{name}.example")]);
        return machines;
    }

    /// <summary>Copies files from the workstation to a machine's folder.</summary>
    public void Copy(string machine, string folder, params string[] files)
    {
        var target = Directory.CreateDirectory(_disks.PathOf(machine) + folder).FullName;
        foreach (var file in files)
        {
            // The workstation wrote the settings, so their paths still point to its disk.
            var text = File.ReadAllText(_disks.PathOf(Workstation, file))
                .Replace(_disks.PathOf(Workstation), _disks.PathOf(machine), StringComparison.Ordinal);
            File.WriteAllText(Path.Combine(target, Path.GetFileName(file)), text);
        }
    }

    /// <summary>Starts a script that keeps running. It stops with the machines, unless the caller kills it earlier.</summary>
    public ShellSession Start(string machine, string script)
    {
        var session = Open(machine, script);
        _services.Add((machine, session));
        return session;
    }

    /// <summary>Runs a script on the workstation, and returns its output. Every command in it must succeed.</summary>
    public async Task<string> RunAsync(string script)
    {
        await using var session = Open(Workstation, script);
        var exitCode = await session.WaitAsync(HangTimeout);
        var transcript = $"{script}\n{session.Output}\n";
        TestContext.Current.TestOutputHelper?.WriteLine(transcript);
        Assert.True(exitCode == 0, $"The exit code is '{exitCode}':\n{transcript}");
        return session.Output;
    }

    /// <summary>Waits until a service has printed a line with all the texts. Fails immediately if the service exits.</summary>
    public static Task WaitForLineAsync(ShellSession service, params string[] texts) => Eventually.TrueAsync(
        $"a line with {string.Join(" and ", texts)}",
        () =>
        {
            Assert.False(service.HasExited, $"A service has exited:\n{service.Output}");
            return Task.FromResult(service.Lines.Any(line => texts.All(text => line.Contains(text, StringComparison.Ordinal))));
        });

    public async ValueTask DisposeAsync()
    {
        foreach (var (machine, session) in _services)
        {
            await session.DisposeAsync();
            TestContext.Current.TestOutputHelper?.WriteLine($"The log of {machine}:\n{session.Output}\n");
        }

        await _hosts.DisposeAsync();
        _disks.Dispose();
    }

    private ShellSession Open(string machine, string script)
    {
        var disk = Directory.CreateDirectory(_disks.PathOf(machine)).FullName;
        foreach (var folder in MachineFolders)
        {
            script = script.Replace(folder, disk + folder, StringComparison.Ordinal);
        }

        string[] command = [.. _hosts.On(Array.IndexOf(Names, machine)), "bash", "-e", "-c", $"{Prelude}\n{script}"];
        var start = new ProcessStartInfo(command[0], command[1..]) { WorkingDirectory = disk };

        // The developer's own cluster, contexts and environment name must not affect the test.
        foreach (var variable in start.Environment.Keys.Where(IsPersonal).ToList())
        {
            start.Environment.Remove(variable);
        }

        start.Environment["FAILOVER_CONFIG"] = Path.Combine(disk, "contexts.json");
        start.Environment["XDG_DATA_HOME"] = start.Environment["TMPDIR"] = disk;

        // With the default timings, a stall of two seconds on a busy machine would end a leadership.
        start.Environment["Failover__LeaseDuration"] = "00:00:15";
        start.Environment["Failover__ElectionTimeoutLower"] = "00:00:02";
        start.Environment["Failover__ElectionTimeoutUpper"] = "00:00:02.5";
        start.Environment["Failover__RequestTimeout"] = start.Environment["Failover__ConnectTimeout"] = "00:00:00.5";
        start.Environment["Failover__OperationTimeout"] = "00:01:00";
        start.Environment["Failover__WarmUp"] = "false";
        return new ShellSession(start);
    }

    private static bool IsPersonal(string variable) =>
        variable.StartsWith("FAILOVER_", StringComparison.OrdinalIgnoreCase)
        || variable.EndsWith("_PROXY", StringComparison.OrdinalIgnoreCase)
        || variable is "DOTNET_ENVIRONMENT" or "ASPNETCORE_ENVIRONMENT";
}
