using Failover.Coordination.Members;
using Failover.Serialization;
using Failover.Sessions;

namespace Failover.Coordination.Operators;

/// <summary>The pending operator commands by key, with a size limit per member (<see cref="MemberLimits"/>).</summary>
internal sealed class CommandQueue
{
    /// <summary>The estimated memory overhead of a command, in addition to its encoded size.</summary>
    private const int BytesPerCommand = 1_024;

    private readonly SortedDictionary<string, PendingCommand> _pending = new(StringComparer.Ordinal);

    /// <summary>For each member that has waiters in <see cref="_pending"/>, the sum of their sizes.</summary>
    private readonly Dictionary<string, int> _bytes = new(StringComparer.Ordinal);

    /// <summary>A snapshot of the pending commands.</summary>
    public IReadOnlyList<KeyValuePair<string, PendingCommand>> All => [.. _pending];

    /// <summary>The pending command with the given key, or null.</summary>
    public OperatorCommand? Find(string key) => _pending.GetValueOrDefault(key)?.Command;

    /// <summary>Queues a command. Returns a rejection if it exceeds a limit, or null.</summary>
    public OperatorResult? Add(Link link, OperatorCommand command)
    {
        var bytes = SizeOf(command);
        if (bytes > MemberLimits.CommandBytes && command is OperatorCommand.NoteRefusal note)
        {
            // The note may quote operator input of any length.
            command = note with { Message = MemberLimits.Shorten(note.Message)!, Field = MemberLimits.Shorten(note.Field) };
            bytes = SizeOf(command);
        }

        if (bytes > MemberLimits.CommandBytes)
        {
            return Refuse(
                command,
                OperatorOutcome.Invalid,
                $"the command is {bytes} bytes, but the limit is {MemberLimits.CommandBytes}; shorten its text fields");
        }

        var (member, key) = (link.Id.Member, command.By.Key);
        var pending = _pending.GetValueOrDefault(key) ?? new PendingCommand();
        var waiting = _bytes.GetValueOrDefault(member) - (pending.Find(member, command)?.Bytes ?? 0) + bytes;
        if (waiting > MemberLimits.WaitingCommandBytes)
        {
            return Refuse(
                command,
                OperatorOutcome.Unavailable,
                $"too many commands from {member} are pending; this one was not executed, so retry it shortly");
        }

        pending.Set(new CommandWaiter(member, link.Channel, command, bytes));
        _pending[key] = pending;
        _bytes[member] = waiting;
        return null;
    }

    /// <summary>Removes a command and returns the members that are waiting for its result.</summary>
    public IReadOnlyList<CommandWaiter> Remove(string key)
    {
        if (!_pending.Remove(key, out var pending))
        {
            return [];
        }

        foreach (var waiter in pending.Waiters)
        {
            _bytes[waiter.Member] -= waiter.Bytes;
            if (_bytes[waiter.Member] == 0)
            {
                _bytes.Remove(waiter.Member);
            }
        }

        return pending.Waiters;
    }

    private static int SizeOf(OperatorCommand command) =>
        BytesPerCommand + CoreCodec.Encode(new SessionMessage.CommandRequest(command)).Length;

    /// <summary>Creates a result that is not in the log. It is marked as a dry run, or the member would wait for a log entry.</summary>
    private static OperatorResult Refuse(OperatorCommand command, OperatorOutcome outcome, string message) =>
        new(command.By.Key, outcome, message, command.About) { IsDryRun = true, Digest = command.By.Digest };
}
