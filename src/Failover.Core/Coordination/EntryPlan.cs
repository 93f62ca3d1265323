using System.Collections.Immutable;
using Failover.Elections;
using Failover.Serialization;

namespace Failover.Coordination;

/// <summary>The entry under construction and the state that it produces, so that later decisions build on earlier ones.</summary>
internal sealed class EntryPlan(ClusterState state, string coordinator)
{
    /// <summary>The maximum number of commands in an entry. The rest go into the next entry.</summary>
    public const int MaxCommands = 500;

    /// <summary>The size at which an entry is full. The log accepts entries four times as large.</summary>
    private const int MaxBytes = 1024 * 1024;

    /// <summary>An upper bound for a promotion, which holds two names. Most commands are promotions, and encoding each is slow.</summary>
    private const int PromotionBytes = 512;

    private readonly List<Command> _commands = [];

    /// <summary>An estimate of the encoded size of <see cref="_commands"/>.</summary>
    private int _bytes;

    /// <summary>The command limit for this entry; at most <see cref="MaxCommands"/>.</summary>
    public int Limit { get; init; } = MaxCommands;

    /// <summary>The state after the planned commands, which may never be committed. <see cref="TermContext.State"/> is committed.</summary>
    public ClusterState State { get; private set; } = state;

    public int Count => _commands.Count;

    public bool IsEmpty => _commands.Count == 0;

    /// <summary>Whether to propose the entry even if it is empty. Once it is applied, so is every earlier entry in the log.</summary>
    public bool IsBarrier { get; set; }

    public bool IsFull => _commands.Count >= Limit || _bytes >= MaxBytes;

    public ImmutableArray<Command> Commands => [.. _commands];

    /// <summary>Adds a command if it changes the state. A rejected operator command does, because its result is stored.</summary>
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
