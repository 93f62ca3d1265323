namespace Failover.Benchmarks.Compared;

/// <summary>One way to have one leader.</summary>
/// <param name="Name">How it is called in the figures.</param>
/// <param name="Settings">How it was set, where that matters.</param>
/// <param name="Arguments">What its member processes are started with, before what all are.</param>
/// <param name="Settle">How long a member needs to come back as a successor.</param>
/// <param name="IsSlow">Whether a fault takes it most of a minute.</param>
internal sealed record Contender(string Name, string Settings, IReadOnlyList<string> Arguments, TimeSpan Settle, bool IsSlow = false)
{
    public const string OfFailover = "failover";
    public const string OfEtcd = "etcd";
    public const string OfPostgres = "postgres";
    public const string OfWatchedPostgres = "postgres-watched";
    public const string OfAkka = "akka";
    public const string OfDotNext = "dotnext";

    /// <summary>A member goes through a failover by itself some seconds after it has joined, and takes longer until then.</summary>
    public static Contender Failover { get; } =
        new("Failover", "Defaults: 2 s lease", [OfFailover], TimeSpan.FromSeconds(4));

    public static Contender ShortLease { get; } = Failover with
    {
        Name = "Failover, 500 ms lease",
        Settings = "Only `LeaseDuration` is set",
        Form = Failover.Form with { Lease = TimeSpan.FromMilliseconds(500) },
    };

    /// <summary>The failure detector and the split-brain resolver take most of the time, so a member is back when the others have agreed.</summary>
    public static Contender Akka { get; } =
        new("Akka.NET cluster singleton", "Defaults: split-brain resolver, stable after 20 s", [OfAkka], TimeSpan.FromSeconds(20), IsSlow: true);

    /// <summary>The library under Failover, used alone.</summary>
    public static Contender DotNext { get; } =
        new("DotNext Raft over TCP", "Defaults: 150 to 300 ms election timeout, votes in memory", [OfDotNext], TimeSpan.FromSeconds(3));

    /// <summary>What its members run: this program, unless it is another release of Failover.</summary>
    public Form Form { get; private init; } = new(Name, Path.Combine(AppContext.BaseDirectory, "Failover.Benchmarks.Compared.dll"), [.. Arguments]);

    /// <summary>Another build of <c>Failover.Benchmarks</c>.</summary>
    public static Contender Release(Form form) => Failover with { Name = form.Name, Form = form };

    public static Contender Etcd(string server) =>
        new("etcd election", $"One server; {Members.EtcdElection.LeaseSeconds} s lease, the shortest that it grants", [OfEtcd, server], TimeSpan.FromSeconds(3));

    public static Contender Postgres(string server) => new(
        "PostgreSQL advisory lock", "One server. The holder is not notified if it loses the lock", [OfPostgres, server], TimeSpan.FromSeconds(3));

    public static Contender WatchedPostgres(string server) => new(
        "PostgreSQL advisory lock, monitored", "DistributedLock.Postgres with `HandleLostToken`", [OfWatchedPostgres, server], TimeSpan.FromSeconds(3), IsSlow: true);
}
