namespace Failover.Sessions;

/// <summary>This member's positions. Changes are sent with the next renewal, so frequent reports add no traffic.</summary>
internal sealed class PositionReports(CoordinatorChannel channel)
{
    private readonly SortedDictionary<string, long> _positions = new(StringComparer.Ordinal);
    private readonly SortedSet<string> _changed = new(StringComparer.Ordinal);

    public void Set(string election, long position)
    {
        if (!_positions.TryGetValue(election, out var known) || known != position)
        {
            _positions[election] = position;
            _changed.Add(election);
        }
    }

    public void Remove(string election)
    {
        _positions.Remove(election);
        _changed.Remove(election);
    }

    /// <summary>Sends the election's position again with the next renewal, if it has one.</summary>
    public void Repeat(string election)
    {
        if (_positions.ContainsKey(election))
        {
            _changed.Add(election);
        }
    }

    public void SendAll()
    {
        foreach (var (election, position) in _positions)
        {
            channel.SendIfOpen(new SessionMessage.Position(election, position));
        }
    }

    public void SendChanged()
    {
        foreach (var election in _changed)
        {
            channel.SendIfOpen(new SessionMessage.Position(election, _positions[election]));
        }

        _changed.Clear();
    }
}
