using System.Diagnostics;
using System.Globalization;
using Failover.Benchmarks.Servers;
using Failover.Testing;

namespace Failover.Benchmarks;

/// <summary>Compares builds of the CLI with etcd: the cost of idle voters, and the time that a command takes. Requires Linux.</summary>
internal static class CliSuite
{
    private const int CommandsPerRun = 3;

    /// <param name="runs">Each run starts new processes.</param>
    /// <param name="duration">How long a run measures. The servers first idle for as long, to let the JIT finish.</param>
    /// <param name="builds">The builds of the CLI, which run side by side.</param>
    public static async Task RunAsync(int runs, TimeSpan duration, IReadOnlyList<MemberBuild> builds)
    {
        if (ServerProcess.Find("etcd") is null || ServerProcess.Find("etcdctl") is not { } etcdctl)
        {
            throw new InvalidOperationException("This benchmark requires etcd and etcdctl (Debian: etcd-server, etcd-client).");
        }

        List<Result[]> results = [];
        for (var run = 0; run < runs; run++)
        {
            var directory = Directory.CreateTempSubdirectory("failover-cli-").FullName;
            try
            {
                results.Add(await MeasureAsync(directory, duration, builds, etcdctl));
            }
            finally
            {
                Directory.Delete(directory, recursive: true);
            }
        }

        Print([.. builds.Select(build => build.Name), "etcd"], results, duration.TotalSeconds * CliVoters.Size);
    }

    /// <summary>Returns a result for each build, followed by etcd's.</summary>
    private static async Task<Result[]> MeasureAsync(string directory, TimeSpan duration, IReadOnlyList<MemberBuild> builds, string etcdctl)
    {
        await using var etcd = (await EtcdServer.TryStartAsync(directory, CliVoters.Size))!;
        CliVoters[] clusters = [.. builds.Select((build, index) => new CliVoters(build, Path.Combine(directory, $"build{index}")))];
        try
        {
            foreach (var cluster in clusters)
            {
                await cluster.StartAsync();
            }

            await Task.Delay(duration, TimeProvider.System);
            var usages = await ProcessUsage.MeasureAsync([.. clusters.Select(voters => voters.ProcessIds), [.. etcd.ProcessIds]], duration);

            List<Result> results = [];
            foreach (var (cluster, usage) in clusters.Zip(usages))
            {
                var startup = await TimeAsync(cluster.Cli.Program, "--version");
                results.Add(new Result(usage, startup, await TimeAsync(cluster.Cli.Program, "status", "--server", cluster.Url)));
            }

            var etcdStartup = await TimeAsync(etcdctl, "version");
            results.Add(new Result(usages[^1], etcdStartup, await TimeAsync(etcdctl, "--endpoints", etcd.Address, "member", "list")));
            return [.. results];
        }
        finally
        {
            foreach (var cluster in clusters)
            {
                await cluster.DisposeAsync();
            }
        }
    }

    /// <summary>Returns the median milliseconds from the start of a command to its exit.</summary>
    private static async Task<double> TimeAsync(string program, params string[] arguments)
    {
        List<double> times = [];
        for (var i = 0; i < CommandsPerRun; i++)
        {
            var began = Stopwatch.GetTimestamp();
            await using var process = MemberProcess.Start("command", program, arguments);
            await process.Exited;
            times.Add(Stopwatch.GetElapsedTime(began).TotalMilliseconds);
            if (process.ExitCode != 0)
            {
                throw new InvalidOperationException($"{program} {string.Join(' ', arguments)} exited with code {process.ExitCode}.");
            }
        }

        return new Samples("", times).Median;
    }

    private static void Print(string[] systems, List<Result[]> runs, double serverSeconds)
    {
        Func<Result, double>[] columns =
        [
            result => result.Idle.CpuTime.TotalSeconds / serverSeconds * 100,
            result => result.Idle.WakeUps / serverSeconds,
            result => result.Idle.ResidentBytes / 1e6 / CliVoters.Size,
            result => result.StartupMs,
            result => result.StatusMs,
        ];

        Console.WriteLine($"Medians of {runs.Count} runs, with the median ratio to etcd in parentheses:\n");
        Console.WriteLine("| System | CPU (% of a core) | Wake-ups per second | Resident memory (MB) | Startup (ms) | `status` (ms) |");
        Console.WriteLine("| --- | --- | --- | --- | --- | --- |");
        foreach (var (index, system) in systems.Index())
        {
            var cells = columns.Select(column =>
            {
                var values = new Samples("", runs.ConvertAll(run => column(run[index])));
                var ratios = new Samples("", runs.ConvertAll(run => column(run[index]) / column(run[^1])));
                var format = values.Median < 10 ? "F2" : "F0";
                var value = values.Median.ToString(format, CultureInfo.InvariantCulture);
                return string.Create(CultureInfo.InvariantCulture, $"{value} ({ratios.Median:F2})");
            });
            Console.WriteLine($"| {system} | {string.Join(" | ", cells)} |");
        }
    }

    private sealed record Result(ProcessUsage Idle, double StartupMs, double StatusMs);
}
