namespace Failover.Coordination.Operators;

/// <summary>
/// Operator commands of one key that wait for an answer: the same one through two members, or two that share a key by mistake.
/// </summary>
internal sealed class PendingCommand
{
    private readonly List<Asker> _askers = [];

    /// <summary>Who waits, and for what.</summary>
    public IReadOnlyList<Asker> Askers => _askers;

    /// <summary>The command that is done: the first.</summary>
    public OperatorCommand Command => _askers[0].Command;

    /// <summary>The member that sent <see cref="Command"/>.</summary>
    public string Sender => _askers[0].Member;

    /// <summary>That member, if it asked for the same before; or null.</summary>
    public Asker? Find(string member, OperatorCommand command) =>
        _askers.Find(asker => asker.Member == member && asker.Command.By.Digest == command.By.Digest);

    /// <summary>A member asks: besides others, or again, perhaps on another channel.</summary>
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
