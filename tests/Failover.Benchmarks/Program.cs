using Failover.Benchmarks;

// Measures real member processes on loopback, with default settings, beside what this machine could do at best.
//   dotnet run -c Release --project tests/Failover.Benchmarks [-- runs [NAME=PROGRAM...]]
// Without programs it measures itself, as it was built. The same program is the member that it measures:
// "member NAME DIRECTORY PORTS...".
//   dotnet run -c Release --project tests/Failover.Benchmarks -- tls [runs]
// Kills leaders in turns in a plain cluster and in one with certificates.
//   dotnet run -c Release --project tests/Failover.Benchmarks -- scale [[MEMBERSx]ELECTIONS...] [NAME=PROGRAM...]
// Starts 3, 5 and 7 members with 1 to 10,000 elections, or as many as are given, three times each; several programs take turns.
//   dotnet run -c Release --project tests/Failover.Benchmarks -- joined [runs]
// Watches members that vote while 0, 50 and 200 without a vote have joined them, and kills leaders of both kinds in turns.
if (args is ["member", var name, var directory, .. var ports])
{
    await BenchMember.RunAsync(name, directory, ports);
    return;
}

if (args is ["scale-member", var scaled, var data, var elections, .. var addresses])
{
    await ScaleMember.RunAsync(scaled, data, int.Parse(elections, System.Globalization.CultureInfo.InvariantCulture), addresses);
    return;
}

if (args is ["joined-members", var prefix, var number, .. var voters])
{
    await JoinedMembers.RunAsync(prefix, int.Parse(number, System.Globalization.CultureInfo.InvariantCulture), voters);
    return;
}

if (OperatingSystem.IsWindows())
{
    Console.Error.WriteLine("The benchmark sends POSIX signals, so it runs on Linux and macOS.");
    return;
}

if (args is ["scale", .. var counts])
{
    await ScaleSuite.RunAsync(counts);
    return;
}

if (args is ["tls", .. var count])
{
    await TlsSuite.RunAsync(count is [var times] ? int.Parse(times, System.Globalization.CultureInfo.InvariantCulture) : 20);
    return;
}

if (args is ["joined", .. var kills])
{
    await JoinedSuite.RunAsync(kills is [var often] ? int.Parse(often, System.Globalization.CultureInfo.InvariantCulture) : 20);
    return;
}

var runs = args is [var given, ..] ? int.Parse(given, System.Globalization.CultureInfo.InvariantCulture) : 20;
await Suite.RunAsync(runs, args.Length > 1 ? [.. args.Skip(1).Select(Form.Parse)] : [Form.Own]);
