namespace Failover.Coordination.Operators;

/// <summary>
/// The pending operator commands that share a key: one command sent through several members, or different commands that reuse a key by
/// mistake.
/// </summary>
internal sealed class PendingCommand
{
    /// <summary>At most one waiter per member and digest. Never empty while the command is queued.</summary>
    private readonly List<CommandWaiter> _waiters = [];

    public IReadOnlyList<CommandWaiter> Waiters => _waiters;

    /// <summary>The first command, which is the one that is executed.</summary>
    public OperatorCommand Command => _waiters[0].Command;

    /// <summary>The member that sent <see cref="Command"/>.</summary>
    public string Sender => _waiters[0].Member;

    /// <summary>When the command stops waiting for a candidate that is late, or null if it has not waited.</summary>
    public TimeSpan? WaitsUntil { get; set; }

    /// <summary>The member's earlier request for the same command, or null.</summary>
    public CommandWaiter? Find(string member, OperatorCommand command) =>
        _waiters.Find(waiter => waiter.Member == member && waiter.Command.By.Digest == command.By.Digest);

    /// <summary>Adds a request, or replaces the member's earlier one, which may have used another channel.</summary>
    public void Set(CommandWaiter waiter)
    {
        if (Find(waiter.Member, waiter.Command) is { } before)
        {
            _waiters[_waiters.IndexOf(before)] = waiter;
        }
        else
        {
            _waiters.Add(waiter);
        }
    }
}
