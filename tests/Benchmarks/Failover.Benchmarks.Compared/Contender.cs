namespace Failover.Benchmarks.Compared;

/// <summary>A leader election system under comparison.</summary>
/// <param name="Name">The name in the result tables.</param>
/// <param name="Settings">Its relevant configuration.</param>
/// <param name="Arguments">The arguments that precede the member's name, directory and ports.</param>
/// <param name="Settle">How long a restarted member needs to become a candidate.</param>
/// <param name="IsSlow">Whether a fault takes it most of a minute.</param>
internal sealed record Contender(string Name, string Settings, IReadOnlyList<string> Arguments, TimeSpan Settle, bool IsSlow = false)
{
    public const string OfFailover = "failover";
    public const string OfEtcd = "etcd";
    public const string OfPostgres = "postgres";
    public const string OfWatchedPostgres = "postgres-watched";
    public const string OfDotNext = "dotnext";

    public static readonly string[] TunedEtcdFlags = ["--election-timeout", "500", "--heartbeat-interval", "50"];

    /// <summary>
    /// Its members run the same program as those of a <see cref="Release"/>, so that only the library differs. The settling time covers
    /// the warm-up, before which failover is slower.
    /// </summary>
    public static Contender Failover { get; } =
        new("Failover", "Defaults: 2 s lease", [OfFailover], TimeSpan.FromSeconds(4)) { Build = MemberBuild.Own };

    public static Contender ShortLease { get; } = Failover with
    {
        Name = "Failover, 500 ms lease",
        Settings = "Only `LeaseDuration` is set",
        Build = Failover.Build with { Lease = TimeSpan.FromMilliseconds(500) },
    };

    /// <summary>The Raft library that Failover builds on, used alone.</summary>
    public static Contender DotNext { get; } =
        new("DotNext Raft over TCP", "Defaults: 150 to 300 ms election timeout, votes in memory", [OfDotNext], TimeSpan.FromSeconds(3));

    /// <summary>The program that its members run.</summary>
    public MemberBuild Build { get; private init; } = new(Name, Path.Combine(AppContext.BaseDirectory, "Failover.Benchmarks.Compared.dll"), [.. Arguments]);

    /// <summary>Another build of <c>Failover.Benchmarks</c>.</summary>
    public static Contender Release(MemberBuild build) => Failover with { Name = build.Name, Build = build };

    /// <summary>etcd's shortest lease is one and a half of its election timeouts, rounded up to whole seconds.</summary>
    public static Contender Etcd(string server) =>
        new("etcd election", "One server with its defaults; 2 s lease", [OfEtcd, server, "2"], TimeSpan.FromSeconds(3));

    /// <summary>The server must run with <see cref="TunedEtcdFlags"/>.</summary>
    public static Contender TunedEtcd(string server) => new(
        "etcd election, 1 s lease",
        $"One server with `{string.Join(' ', TunedEtcdFlags)}`",
        [OfEtcd, server, "1"],
        TimeSpan.FromSeconds(3));

    public static Contender Postgres(string server) => new(
        "PostgreSQL advisory lock", "One server. The holder is not notified if it loses the lock", [OfPostgres, server], TimeSpan.FromSeconds(3));

    public static Contender WatchedPostgres(string server) => new(
        "PostgreSQL advisory lock, monitored", "DistributedLock.Postgres with `HandleLostToken`", [OfWatchedPostgres, server], TimeSpan.FromSeconds(3), IsSlow: true);
}
