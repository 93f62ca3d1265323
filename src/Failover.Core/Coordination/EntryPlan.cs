using System.Collections.Immutable;
using Failover.Elections;
using Failover.Serialization;

namespace Failover.Coordination;

/// <summary>The entry that is being put together, and the state that it leads to: later decisions build on earlier ones.</summary>
internal sealed class EntryPlan(ClusterState state, string coordinator)
{
    /// <summary>How many commands an entry holds at most; the rest follow in the next.</summary>
    public const int MaxCommands = 500;

    /// <summary>After this many bytes the rest follows in the next, too: the log takes four times as much.</summary>
    private const int MaxBytes = 1024 * 1024;

    /// <summary>What a promotion takes at most: it has two names. Most commands are promotions, and measuring each would take longer.</summary>
    private const int PromotionBytes = 512;

    private readonly List<Command> _commands = [];
    private int _bytes;

    /// <summary>How many commands this entry takes; at most <see cref="MaxCommands"/>.</summary>
    public int Limit { get; init; } = MaxCommands;

    public ClusterState State { get; private set; } = state;

    public int Count => _commands.Count;

    public bool IsEmpty => _commands.Count == 0;

    public bool IsFull => _commands.Count >= Limit || _bytes >= MaxBytes;

    public ImmutableArray<Command> Commands => [.. _commands];

    /// <summary>Adds a command if it changes the state.</summary>
    public bool Add(Command command)
    {
        var entry = new LogEntry(coordinator, default, [command]);
        var applied = StateMachine.Apply(State, State.Index, 0, entry);
        if (applied.Events.Any(change => change is ClusterEvent.CommandIgnored) && ReferenceEquals(applied.State.Results, State.Results))
        {
            return false;
        }

        _commands.Add(command);
        _bytes += command is Command.Promote ? PromotionBytes : CoreCodec.Encode(entry).Length;
        State = applied.State;
        return true;
    }
}
