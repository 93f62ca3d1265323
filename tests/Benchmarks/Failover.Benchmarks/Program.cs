using System.Globalization;
using Failover.Benchmarks;

// Measures real member processes on loopback, with default settings, beside what this machine could do at best.
//   dotnet run -c Release --project tests/Benchmarks/Failover.Benchmarks [-- runs [NAME=PROGRAM...]]
// Without programs it measures itself, as it was built. The same program is the member that it measures:
// "member NAME DIRECTORY PORTS...".
//   dotnet run -c Release --project tests/Benchmarks/Failover.Benchmarks -- tls [runs]
// Kills leaders in turns in a plain cluster and in one with certificates.
//   dotnet run -c Release --project tests/Benchmarks/Failover.Benchmarks -- scale [[MEMBERSx]ELECTIONS...] [NAME=PROGRAM...]
// Starts 3, 5 and 7 members with 1 to 10,000 elections, or as many as are given, three times each; several programs take turns.
//   dotnet run -c Release --project tests/Benchmarks/Failover.Benchmarks -- joined [runs]
// Watches members that vote while 0, 50 and 200 without a vote have joined them, and kills leaders of both kinds in turns.
//   dotnet run -c Release --project tests/Benchmarks/Failover.Benchmarks -- coordinator [kills]
// Kills the coordinator 100 times, and reports how long the next takes.
//   dotnet run -c Release --project tests/Benchmarks/Failover.Benchmarks -- idle [seconds [NAME=PROGRAM...]]
// Measures idle members for 60 s, after waiting as long, alongside other builds.
//   dotnet run -c Release --project tests/Benchmarks/Failover.Benchmarks -- leases [seconds [idle|busy]]
// Counts needless failovers with leases of 0.5, 1 and 2 s: for 600 s on an idle machine, then as long with every core busy.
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

if (args is ["joined-members", var prefix, var number, .. var voters])
{
    await JoinedMembers.RunAsync(prefix, Number(number), voters);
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
    ["tls", ..] => TlsSuite.RunAsync(NumberAt(1, 20)),
    ["joined", ..] => JoinedSuite.RunAsync(NumberAt(1, 20)),
    ["coordinator", ..] => CoordinatorSuite.RunAsync(NumberAt(1, 100)),
    ["idle", ..] => IdleSuite.RunAsync(TimeSpan.FromSeconds(NumberAt(1, 60)), [.. args.Skip(2).Select(Form.Parse)]),
    ["leases", _, "idle" or "busy"] => LeaseSuite.RunAsync(TimeSpan.FromSeconds(Number(args[1])), [args[2] == "busy"]),
    ["leases"] or ["leases", _] => LeaseSuite.RunAsync(TimeSpan.FromSeconds(NumberAt(1, 600)), [false, true]),
    _ => Suite.RunAsync(NumberAt(0, 20), args.Length > 1 ? [.. args.Skip(1).Select(Form.Parse)] : [Form.Own]),
});

int NumberAt(int index, int fallback) => index < args.Length ? Number(args[index]) : fallback;

static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);
