using System.Globalization;
using Failover.Benchmarks;
using Failover.Benchmarks.OldClusters;

// Measures member processes on loopback, with default settings. docs/reference/benchmarks.md describes the suites.
//   [RUNS [NAME=PROGRAM...]]                         every kind of failover, startup and idle cost
//   cli RUNS SECONDS NAME=CLI...                     idle voters and commands of builds of the CLI, alongside etcd
//   coordinator [KILLS]                              replacing a killed coordinator
//   idle [SECONDS [NAME=PROGRAM...]]                 CPU time, wake-ups and memory of idle members, alongside etcd
//   leases [SECONDS [idle|busy]]                     needless failovers with short leases
//   old RUNS ELECTIONS MIB NAME=CLI...               restart, joins, crash and voter change with full histories; 0 MiB is no limit
//   scale [[MEMBERSx]ELECTIONS...] [NAME=PROGRAM...] many elections
//   tls [RUNS]                                       failover with and without TLS
//   wrapper SECONDS NAME=CLI...                      wake-ups of an idle "failover run", alongside a non-voting member
// The suites start this same program as their members.
if (args is ["member", var name, var directory, .. var ports])
{
    await BenchMember.RunAsync(name, directory, ports);
    return;
}

if (args is ["scale-member", var scaled, var data, var elections, .. var addresses])
{
    await ScaleMember.RunAsync(scaled, data, Number(elections), addresses);
    return;
}

if (args is ["joined-member", var joined, .. var voters])
{
    await JoinedMember.RunAsync(joined, voters);
    return;
}

if (args is ["with-build", var libraries, .. var command])
{
    new BuildContext(libraries).Run(command);
    return;
}

if (args is ["tenant-replica", var tenants, .. var settings])
{
    await TenantReplica.RunAsync(Number(tenants), settings);
    return;
}

if (OperatingSystem.IsWindows())
{
    Console.Error.WriteLine("The benchmark sends POSIX signals, so it runs on Linux and macOS.");
    return;
}

await (args switch
{
    ["scale", .. var counts] => ScaleSuite.RunAsync(counts),
    ["old", var runs, var count, var limit, .. var builds] =>
        OldClusterSuite.RunAsync(Number(runs), Number(count), Number(limit), [.. builds.Select(MemberBuild.Parse)]),
    ["tls", ..] => TlsSuite.RunAsync(NumberAt(1, 20)),
    ["coordinator", ..] => CoordinatorSuite.RunAsync(NumberAt(1, 100)),
    ["idle", ..] => IdleSuite.RunAsync(TimeSpan.FromSeconds(NumberAt(1, 60)), [.. args.Skip(2).Select(MemberBuild.Parse)]),
    ["cli", var runs, var seconds, .. var builds] =>
        CliSuite.RunAsync(Number(runs), TimeSpan.FromSeconds(Number(seconds)), [.. builds.Select(MemberBuild.Parse)]),
    ["wrapper", var seconds, .. var builds] =>
        WrapperSuite.RunAsync(TimeSpan.FromSeconds(Number(seconds)), [.. builds.Select(MemberBuild.Parse)]),
    ["leases", _, "idle" or "busy"] => LeaseSuite.RunAsync(TimeSpan.FromSeconds(Number(args[1])), [args[2] == "busy"]),
    ["leases"] or ["leases", _] => LeaseSuite.RunAsync(TimeSpan.FromSeconds(NumberAt(1, 600)), [false, true]),
    _ => Suite.RunAsync(NumberAt(0, 20), args.Length > 1 ? [.. args.Skip(1).Select(MemberBuild.Parse)] : [MemberBuild.Own]),
});

int NumberAt(int index, int fallback) => index < args.Length ? Number(args[index]) : fallback;

static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);
