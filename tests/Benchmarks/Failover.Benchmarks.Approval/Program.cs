using System.Globalization;
using Failover.Benchmarks;
using Failover.Benchmarks.Approval;

// Measures the time from an operator's approval to the new leader, over HTTP and with the CLI.
//   [RUNS [NATIVE_CLI [NAME=PROGRAM]]]
// To build the native CLI: dotnet publish src/Failover.Cli -r linux-x64 -p:PublishAot=true -p:PackAsTool=false -o DIRECTORY
// The suite starts this same program as its members.
if (args is ["member", var name, var directory, .. var ports])
{
    await WebMember.RunAsync(name, directory, ports);
    return;
}

if (OperatingSystem.IsWindows())
{
    Console.Error.WriteLine("The benchmark sends POSIX signals, so it runs on Linux and macOS.");
    return;
}

var build = args.ElementAtOrDefault(2) is { } given ? MemberBuild.Parse(given) : new MemberBuild("JIT", Path.Combine(AppContext.BaseDirectory, "Failover.Benchmarks.Approval.dll"));
await new ApprovalSuite(build, new CliProcess(args.ElementAtOrDefault(1))).RunAsync(args is [var runs, ..] ? int.Parse(runs, CultureInfo.InvariantCulture) : 20);
