namespace Failover.Coordination.Operators;

/// <summary>
/// The pending operator commands that share a key: one command sent through several members, or different commands that reuse a key by
/// mistake.
/// </summary>
internal sealed class PendingCommand
{
    private readonly List<Asker> _askers = [];

    /// <summary>The waiting members and their commands.</summary>
    public IReadOnlyList<Asker> Askers => _askers;

    /// <summary>The first command, which is the one that is executed.</summary>
    public OperatorCommand Command => _askers[0].Command;

    /// <summary>The member that sent <see cref="Command"/>.</summary>
    public string Sender => _askers[0].Member;

    /// <summary>The member's earlier request for the same command, or null.</summary>
    public Asker? Find(string member, OperatorCommand command) =>
        _askers.Find(asker => asker.Member == member && asker.Command.By.Digest == command.By.Digest);

    /// <summary>Adds a request, or replaces the member's earlier one, which may have used another channel.</summary>
    public void Set(Asker asker)
    {
        if (Find(asker.Member, asker.Command) is { } before)
        {
            _askers[_askers.IndexOf(before)] = asker;
        }
        else
        {
            _askers.Add(asker);
        }
    }
}
