namespace Failover.Coordination;

/// <summary>The coordinator's ordered outputs, and the source of the ids that match responses to requests.</summary>
internal sealed class Outbox
{
    private readonly List<CoordinatorOutput> _outputs = [];
    private long _lastId;

    public void Add(CoordinatorOutput output) => _outputs.Add(output);

    /// <summary>Returns an id that is never reused, even in a later Raft term.</summary>
    public long NextId() => ++_lastId;

    public IReadOnlyList<CoordinatorOutput> Take()
    {
        CoordinatorOutput[] taken = [.. _outputs];
        _outputs.Clear();
        return taken;
    }
}
