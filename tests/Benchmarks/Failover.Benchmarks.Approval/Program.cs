using System.Globalization;
using Failover.Benchmarks;
using Failover.Benchmarks.Approval;

// Measures the time from an operator's approval to the new leader, over HTTP and with the CLI.
//   [RUNS [NATIVE_CLI [NAME=PROGRAM]]]
// To build the native CLI: dotnet publish src/Failover.Cli -r linux-x64 -p:PublishAot=true -p:PackAsTool=false -o DIRECTORY
// Or measures 'failover approve --all' for 1,024 requests, with each build's own members and CLI.
//   all [RUNS [NAME=PROGRAM...]]
// To measure an earlier release, copy this folder into a checkout of it, build it there, and pass that Failover.Benchmarks.Approval.dll.
// Or measures how long a client that uses RouteToLeader takes to recover from a frozen leader.
//   routing [RUNS]
// The suite starts this same program as its members.
if (args is ["member", var name, var directory, .. var ports])
{
    await WebMember.RunAsync(name, directory, ports);
    return;
}

if (args is ["joined-members", var worker, var partitions, .. var voterPorts])
{
    await PartitionWorker.RunAsync(worker, Number(partitions), voterPorts);
    return;
}

if (args is ["routing", ..])
{
    await RoutingSuite.RunAsync(Number(args.ElementAtOrDefault(1) ?? "10"));
    return;
}

if (OperatingSystem.IsWindows())
{
    Console.Error.WriteLine("The benchmark sends POSIX signals, so it runs on Linux and macOS.");
    return;
}

var own = new MemberBuild("JIT", Path.Combine(AppContext.BaseDirectory, "Failover.Benchmarks.Approval.dll"));
if (args is ["all", .. var rest])
{
    await BulkApprovalSuite.RunAsync(Number(rest.FirstOrDefault() ?? "3"), [own, .. rest.Skip(1).Select(MemberBuild.Parse)]);
    return;
}

var build = args.ElementAtOrDefault(2) is { } given ? MemberBuild.Parse(given) : own;
var cli = args.ElementAtOrDefault(1) is { } native ? new CliProcess(native) : CliProcess.Of(own);
await new ApprovalSuite(build, cli).RunAsync(Number(args.FirstOrDefault() ?? "20"));

static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);
