using System.Globalization;
using Failover.Testing;

namespace Failover.Benchmarks;

/// <summary>Compares an idle <c>failover run</c> and its guardian with an idle non-voting member. Both lead. Requires Linux.</summary>
internal static class WrapperSuite
{
    private const string Member = "joined";

    private static readonly TimeSpan MaxWaitTime = TimeSpan.FromMinutes(2);

    public static async Task RunAsync(TimeSpan duration, IReadOnlyList<MemberBuild> builds)
    {
        await using var cluster = new BenchCluster(MemberBuild.Own);
        cluster.StartAll();
        var leader = (await cluster.NextAsync("began", MaxWaitTime)).Member;
        cluster.Join(Member);
        await cluster.NextAsync("joined", MaxWaitTime);

        // The non-voting member has the highest priority, so it succeeds the voter that leads.
        await cluster.Member(leader).DisposeAsync();
        cluster.Start(leader);

        List<MemberProcess> wrappers = [];
        try
        {
            List<int[]> systems = [[cluster.Member(Member).Id]];
            foreach (var (index, build) in builds.Index())
            {
                var guardian = new TaskCompletionSource<int>(TaskCreationOptions.RunContinuationsAsynchronously);
                wrappers.Add(StartWrapper(build, $"wrapper{index}", cluster.Addresses, guardian));
                systems.Add([wrappers[^1].Id, await guardian.Task.WaitAsync(MaxWaitTime)]);
            }

            await Task.Delay(duration, TimeProvider.System);
            var usages = await ProcessUsage.MeasureAsync(systems, duration);
            Print(["Non-voting member", .. builds.Select(build => $"`failover run`, {build.Name}")], usages, duration);
        }
        finally
        {
            foreach (var wrapper in wrappers)
            {
                await wrapper.DisposeAsync();
            }
        }
    }

    /// <summary>The program prints the id of its parent, which is the guardian.</summary>
    private static MemberProcess StartWrapper(MemberBuild cli, string name, IEnumerable<string> voters, TaskCompletionSource<int> guardian)
    {
        string[] program = ["sh", "-c", "echo guardian $PPID; exec sleep 86400"];
        string[] arguments = ["run", name, "--member", name, "--join", string.Join(',', voters), "--", .. program];
        return MemberProcess.Start(name, cli.Program, arguments, line =>
        {
            if (line.Split(' ') is ["guardian", var id])
            {
                guardian.TrySetResult(int.Parse(id, CultureInfo.InvariantCulture));
            }
        });
    }

    private static void Print(string[] systems, ProcessUsage[] usages, TimeSpan duration)
    {
        Console.WriteLine("| System | Wake-ups per second | Relative to the member |");
        Console.WriteLine("| --- | --- | --- |");
        foreach (var (system, usage) in systems.Zip(usages))
        {
            Console.WriteLine(string.Create(
                CultureInfo.InvariantCulture,
                $"| {system} | {usage.WakeUps / duration.TotalSeconds:F1} | {(double)usage.WakeUps / usages[0].WakeUps:F2} |"));
        }

        IdleSuite.PrintThreads(systems, usages, duration);
    }
}
