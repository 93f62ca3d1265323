using System.Text;
using Failover.Configuration;
using Failover.Raft;
using Failover.Storage;

namespace Failover.Tests;

/// <summary>One run of a member, which is started once and stopped once.</summary>
internal sealed class RaftTestMember : IAsyncDisposable
{
    public RaftTestMember(RaftTestCluster cluster, ConsensusSettings settings, ListMachine? machine = null, Func<string, long>? freeSpace = null)
    {
        Settings = settings;
        Machine = machine ?? new ListMachine();
        Port = cluster.Network.Join(settings.Self);
        Logger = RaftLogReportAttribute.CreateLogger(settings.Self);
        Log = new RaftLog(
            settings,
            Machine,
            Observer,
            Port,
            (_, _) => Task.CompletedTask,
            TestEpochs.Create(),
            Logger.CreateLogger<RaftLog>(),
            cluster.Time)
        {
            FreeSpace = freeSpace ?? DiskSpace.Free,
            Disk = cluster.Disk,
        };
    }

    public ConsensusSettings Settings { get; }

    public string Name => Settings.Self;

    public ListMachine Machine { get; }

    public MemberNetwork.Port Port { get; }

    public RecordingObserver Observer { get; } = new();

    public LogRecorder Logger { get; }

    public RaftLog Log { get; }

    public string PathOf(params string[] parts) => Path.Combine([Settings.DataDirectory, .. parts]);

    public Task<long> ProposeAsync(string entry) =>
        Log.ProposeAsync(
            Encoding.UTF8.GetBytes(entry),
            Observer.LeadsIn ?? throw new NotCoordinatorException($"{Name} does not lead."),
            TestContext.Current.CancellationToken).SoonAsync();

    public async ValueTask DisposeAsync()
    {
        await Log.DisposeAsync();
        Port.Dispose();
    }
}
