using System.Text;
using System.Text.Json;
using Failover.Raft;
using Failover.Storage;

namespace Failover.IntegrationTests.RaftModel.Clusters;

/// <summary>Everything that the driver of one process observes of Raft.</summary>
internal sealed class MemberView(string member, Action changed) : IReplicatedStateMachine, IReplicatedLogObserver
{
    private readonly Lock _lock = new();
    private readonly List<AppliedEntry> _applied = [];
    private readonly List<string> _events = [];
    private readonly List<(long RaftTerm, long LastIndex)> _became = [];
    private long? _leadsIn;
    private string? _coordinator;

    public string Member => member;

    public TimeSpan? BusySince => null;

    /// <summary>How often the state was replaced by that of a snapshot.</summary>
    public int Restored { get; private set; }

    public Exception? Failure { get; private set; }

    public long? LeadsIn => Read(() => _leadsIn);

    public string? Coordinator => Read(() => _coordinator);

    public AppliedEntry[] Applied => Read(() => _applied.ToArray());

    public string[] Contents => Read(() => _applied.Select(entry => entry.Content).ToArray());

    public string[] Events => Read(() => _events.ToArray());

    /// <summary>The Raft terms in which it became the leader, with the last index that it had applied by then.</summary>
    public (long RaftTerm, long LastIndex)[] Became => Read(() => _became.ToArray());

    public void Apply(LogPosition position, ReadOnlyMemory<byte> entry) =>
        Change(() => _applied.Add(new AppliedEntry(position.Index, position.RaftTerm, Encoding.UTF8.GetString(entry.Span))));

    public ReadOnlyMemory<byte> CreateSnapshot() => JsonSerializer.SerializeToUtf8Bytes(Applied);

    public void Restore(LogPosition position, ReadOnlyMemory<byte> snapshot) => Change(() =>
    {
        _applied.Clear();
        _applied.AddRange(JsonSerializer.Deserialize<AppliedEntry[]>(snapshot.Span)!);
        Restored++;
    });

    public void OnBecameCoordinator(long raftTerm) => Change(() =>
    {
        _events.Add("became");
        _leadsIn = raftTerm;
        _became.Add((raftTerm, _applied.Count == 0 ? 0 : _applied[^1].Index));
    });

    public void OnCeasedCoordinator(long raftTerm) => Change(() =>
    {
        _events.Add("ceased");
        _leadsIn = null;
    });

    public void OnCoordinatorChanged(string? member) => Change(() => _coordinator = member);

    public void OnRaftTermRefused(string member) => OnFailed(new InvalidOperationException($"The Raft term of {member} was refused."));

    public void OnFailed(Exception error) => Change(() => Failure = error);

    private T Read<T>(Func<T> read)
    {
        lock (_lock)
        {
            return read();
        }
    }

    private void Change(Action change)
    {
        lock (_lock)
        {
            change();
        }

        changed();
    }
}
