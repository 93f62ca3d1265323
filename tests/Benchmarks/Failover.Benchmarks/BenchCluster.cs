using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Failover.Testing;

namespace Failover.Benchmarks;

/// <summary>Three member processes, and the events that they print.</summary>
/// <remarks>The members use TLS if <c>certificates</c> names a folder with a certificate for each.</remarks>
internal sealed class BenchCluster(MemberBuild build, string? certificates = null) : IAsyncDisposable
{
    private static readonly TimeSpan MaxWaitTime = TimeSpan.FromSeconds(30);

    private readonly string _directory = Directory.CreateTempSubdirectory("failover-bench-").FullName;
    private readonly ReservedPort[] _ports = [new(), new(), new()];
    private readonly ConcurrentDictionary<string, MemberProcess> _members = new();
    private readonly ConcurrentQueue<(string Member, string What, string Value, long At)> _lines = new();
    private readonly SemaphoreSlim _arrived = new(0);

    public IEnumerable<MemberProcess> Members => _members.Values;

    /// <summary>The voters' cluster addresses.</summary>
    public IEnumerable<string> Addresses => _ports.Select(port => $"127.0.0.1:{port.Number}");

    public MemberProcess Member(string name) => _members[name];

    /// <summary>Connects to a member, to observe when the kernel closes its connections.</summary>
    public async Task<TcpClient> ConnectAsync(string name)
    {
        var client = new TcpClient();
        await client.ConnectAsync(IPAddress.Loopback, _ports[int.Parse(name.AsSpan(1), CultureInfo.InvariantCulture) - 1].Number);
        return client;
    }

    public void StartAll()
    {
        for (var i = 1; i <= _ports.Length; i++)
        {
            Start($"n{i}");
        }
    }

    /// <summary>Starts a voter.</summary>
    public void Start(string name) => Run(name, "member", name, Path.Combine(_directory, name));

    /// <summary>Starts a non-voting member.</summary>
    public void Join(string name) => Run(name, "joined-member", name);

    private void Run(string name, params string[] arguments)
    {
        string[] ports = [.. _ports.Select(port => port.Number.ToString(CultureInfo.InvariantCulture))];
        Dictionary<string, string> environment = [];
        if (certificates is not null)
        {
            environment[BenchMember.Certificates] = certificates;
        }

        if (build.Lease is { } lease)
        {
            environment["Failover__LeaseDuration"] = lease.ToString();
        }

        if (build.DumpFile is { } dumpFile)
        {
            environment["DOTNET_DbgEnableMiniDump"] = "1";
            environment["DOTNET_DbgMiniDumpName"] = dumpFile;
        }

        _members[name] = MemberProcess.Start(
            name,
            build.Program,
            [.. build.Arguments, .. arguments, .. ports],
            line => Take(name, line),
            new ProcessSurroundings { Environment = environment });
    }

    /// <summary>Waits for the next line of that kind, and discards earlier lines.</summary>
    public async Task<(string Member, string Value, long At)> NextAsync(string what, TimeSpan? timeout = null)
    {
        using var ended = new CancellationTokenSource(timeout ?? MaxWaitTime);
        while (true)
        {
            await _arrived.WaitAsync(ended.Token);
            if (_lines.TryDequeue(out var line) && line.What == what)
            {
                return (line.Member, line.Value, line.At);
            }
        }
    }

    /// <summary>Discards the lines that have arrived, and returns the member that printed the last one of that kind, or null.</summary>
    public string? TakeLast(string what)
    {
        string? member = null;
        while (_arrived.Wait(0) && _lines.TryDequeue(out var line))
        {
            member = line.What == what ? line.Member : member;
        }

        return member;
    }

    public async Task<string> CoordinatorAsync(string observer)
    {
        await Member(observer).WriteLineAsync("coordinator");
        return (await NextAsync("coordinator")).Value;
    }

    /// <summary>Collects the lines that arrive within the given time.</summary>
    public async Task<IReadOnlyList<(string What, long At)>> WithinAsync(TimeSpan time)
    {
        List<(string, long)> arrived = [];
        var clock = Stopwatch.StartNew();
        for (var left = time; left > TimeSpan.Zero; left = time - clock.Elapsed)
        {
            if (await _arrived.WaitAsync(left) && _lines.TryDequeue(out var line))
            {
                arrived.Add((line.What, line.At));
            }
        }

        return arrived;
    }

    /// <summary>Makes a member print "succeeded" when it sees a different coordinator.</summary>
    public async Task AwaitSuccessorAsync(string observer, string coordinator)
    {
        await Member(observer).WriteLineAsync($"successor {coordinator}");
        await NextAsync("coordinator");
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var member in _members.Values)
        {
            await member.DisposeAsync();
        }

        foreach (var port in _ports)
        {
            port.Dispose();
        }

        Directory.Delete(_directory, recursive: true);
        _arrived.Dispose();
    }

    private void Take(string member, string line)
    {
        var words = line.Split(' ');
        if (words is ["began" or "ended" or "succeeded" or "joined" or "allocated", var term, var at])
        {
            _lines.Enqueue((member, words[0], term, long.Parse(at, CultureInfo.InvariantCulture)));
            _arrived.Release();
        }
        else if (words is ["coordinator", var name])
        {
            _lines.Enqueue((member, words[0], name, 0));
            _arrived.Release();
        }
        else
        {
            Console.Error.WriteLine($"{member}: {line}");
        }
    }
}
