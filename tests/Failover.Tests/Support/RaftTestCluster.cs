using System.Collections.Concurrent;
using System.Net;
using Failover.Configuration;
using Failover.Raft;
using Failover.Sessions;
using Failover.Storage;

namespace Failover.Tests;

/// <summary>A cluster in one process, with data directories under a root that is deleted at the end.</summary>
internal sealed class RaftTestCluster : IAsyncDisposable
{
    private readonly string _root;
    private readonly Dictionary<string, EndPoint> _addresses;
    private readonly ConcurrentDictionary<string, RaftTestMember> _running = new();
    private volatile RaftTestMember? _unclosed;

    public RaftTestCluster(int size)
        : this(Directory.CreateTempSubdirectory("failover-consensus-").FullName, size)
    {
    }

    public RaftTestCluster(string root, int size)
        : this(
            root,
            Enumerable.Range(1, size).ToDictionary(number => $"m{number}", number => (EndPoint)new IPEndPoint(IPAddress.Loopback, number)))
    {
    }

    public RaftTestCluster(string root, Dictionary<string, EndPoint> addresses)
    {
        _root = root;
        _addresses = addresses;
    }

    public string Root => _root;

    public MemberNetwork Network { get; } = new();

    public TimeProvider Time { get; init; } = TimeProvider.System;

    public DiskWatch? Disk { get; init; }

    public int EntriesPerSnapshot { get; init; } = 2_000;

    /// <summary>Unlimited by default, so that a test's large entries stay in the log.</summary>
    public long BytesPerSnapshot { get; init; } = long.MaxValue;

    /// <summary>Slower than the defaults, because these tests share few cores.</summary>
    public TimeSpan LowerElectionTimeout { get; init; } = TimeSpan.FromMilliseconds(450);

    /// <summary>How long a member may take for a request while it responds to heartbeats.</summary>
    public TimeSpan SnapshotTimeout { get; init; } = TimeSpan.FromSeconds(30);

    public IEnumerable<string> Names => _addresses.Keys;

    public IEnumerable<RaftTestMember> Running => _running.Values;

    public static async Task<RaftTestCluster> StartAsync(int size, int entriesPerSnapshot = 2_000)
    {
        var cluster = new RaftTestCluster(size) { EntriesPerSnapshot = entriesPerSnapshot };
        await cluster.StartAllAsync();
        return cluster;
    }

    public Task StartAllAsync() => Task.WhenAll(Names.Select(name => StartAsync(name)));

    public async Task<RaftTestMember> StartAsync(string name, ListMachine? machine = null, Func<string, long>? freeSpace = null)
    {
        var member = new RaftTestMember(this, SettingsOf(name), machine, freeSpace);
        _running[name] = member;
        try
        {
            await member.Log.StartAsync(TestContext.Current.CancellationToken);
        }
        catch
        {
            _running.TryRemove(name, out _);
            await member.DisposeAsync();
            throw;
        }

        return member;
    }

    public async Task StopAsync(string name)
    {
        if (_running.TryRemove(name, out var member))
        {
            await member.DisposeAsync();
            if (!member.Log.HasClosed)
            {
                _unclosed = member;
            }
        }
    }

    public Task StopAllAsync() => Task.WhenAll(Names.Select(StopAsync));

    public RaftTestMember Member(string name) => _running[name];

    public ConsensusSettings SettingsOf(string name) => new()
    {
        ClusterId = "test",
        Self = name,
        Members = _addresses,
        DataDirectory = Path.Combine(_root, name),
        EntriesPerSnapshot = EntriesPerSnapshot,
        BytesPerSnapshot = BytesPerSnapshot,
        SnapshotTimeout = SnapshotTimeout,
        Timing = new Timing
        {
            LowerElectionTimeout = LowerElectionTimeout,
            UpperElectionTimeout = LowerElectionTimeout * 5 / 3,
            RequestTimeout = LowerElectionTimeout / 3,
            ConnectTimeout = LowerElectionTimeout / 3,
        },
    };

    /// <summary>Waits until one of the running members leads.</summary>
    public async Task<RaftTestMember> CoordinatorAsync() => (await LeadershipAsync()).Coordinator;

    /// <summary>Waits until a running member leads in a later Raft term. That leadership may end at any moment.</summary>
    public async Task<(RaftTestMember Coordinator, long RaftTerm)> LeadershipAsync(long afterRaftTerm = 0)
    {
        // Polled, because a member that starts meanwhile may be the one that wins. A deposed one may not have noticed yet.
        (RaftTestMember Coordinator, long RaftTerm) latest = default;
        await Eventually.TrueAsync(
            () =>
            {
                latest = Running.Select(member => (member, RaftTerm: member.Observer.LeadsIn ?? 0))
                    .OrderBy(held => held.RaftTerm).LastOrDefault();
                return latest.RaftTerm > afterRaftTerm;
            },
            () => $"No member leads after Raft term {afterRaftTerm}.");
        return latest;
    }

    /// <summary>Proposes a new entry to the current leader until it is committed exactly once.</summary>
    public async Task ProposeAsync(string entry)
    {
        while (true)
        {
            var (coordinator, raftTerm) = await LeadershipAsync();
            try
            {
                // A leader has applied all earlier commits, so its state shows whether a previous attempt succeeded.
                if (!coordinator.Machine.Entries.Contains(entry))
                {
                    await coordinator.ProposeAsync(entry);
                }

                return;
            }
            catch (NotCoordinatorException)
            {
                await coordinator.Observer.Changed.UntilAsync(
                    () => coordinator.Observer.LeadsIn != raftTerm, $"{coordinator.Name} leads no longer");
            }
        }
    }

    public async ValueTask DisposeAsync()
    {
        await StopAllAsync();

        // Deleting the files of an open log could throw, which would replace the test's own failure.
        if (_unclosed is not { } member)
        {
            Directory.Delete(_root, recursive: true);
        }
        else if (TestContext.Current.TestState is not null)
        {
            // The test's class owns this cluster, so RaftLogReportAttribute has already run.
            Assert.Fail($"The log of {member.Name} did not close:\n{string.Join('\n', member.Logger.Entries)}");
        }
    }
}
