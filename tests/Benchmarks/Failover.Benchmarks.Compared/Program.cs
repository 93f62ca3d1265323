using System.Globalization;
using Failover.Benchmarks.Compared;
using Failover.Benchmarks.Compared.Members;

// Compares the time without a leader after a crash, a shutdown and a hang, in interleaved runs.
//   [RUNS [SYSTEM...]]
// The systems are dotnext, etcd, postgres and postgres-watched; the default is all. NAME=PROGRAM adds another build of
// Failover.Benchmarks.dll. etcd and PostgreSQL are skipped unless they are installed (Debian: etcd-server, postgresql).
//   quick RUNS [SYSTEM...]
// The same comparison without the hang and the short leases.
//   crashes [RUNS]
// Compares SIGKILL of a small leader with that of a large one, and with an unhandled exception that writes a crash dump.
//   joins [RUNS]
// Compares the time from joining a new election until leading it with etcd's campaign on a new key.
// The suite starts this same program as the members of the other systems.
switch (args)
{
    case [Contender.OfEtcd, var server, var seconds, "member", var name, ..]:
        await ElectedHost.RunAsync(new EtcdElection(server, int.Parse(seconds, CultureInfo.InvariantCulture), name));
        return;
    case [Contender.OfPostgres or Contender.OfWatchedPostgres, var server, "member", ..]:
        await ElectedHost.RunAsync(new PostgresLock(server, isWatched: args[0] == Contender.OfWatchedPostgres));
        return;
    case [Contender.OfDotNext, "member", var name, _, .. var ports]:
        await DotNextNode.RunAsync(name, ports);
        return;
}

if (OperatingSystem.IsWindows())
{
    Console.Error.WriteLine("The benchmark sends POSIX signals, so it runs on Linux and macOS.");
    return;
}

if (args is ["joins", .. var count])
{
    await JoinSuite.RunAsync(count is [var joins] ? int.Parse(joins, CultureInfo.InvariantCulture) : 500);
    return;
}

if (args is ["crashes", .. var rest])
{
    await CrashSuite.RunAsync(rest is [var crashes] ? int.Parse(crashes, CultureInfo.InvariantCulture) : 5);
    return;
}

if (args is ["quick", var quickRuns, .. var systems])
{
    await ComparedSuite.RunAsync(int.Parse(quickRuns, CultureInfo.InvariantCulture), systems, isQuick: true);
    return;
}

await ComparedSuite.RunAsync(args is [var runs, ..] ? int.Parse(runs, CultureInfo.InvariantCulture) : 12, [.. args.Skip(1)]);
