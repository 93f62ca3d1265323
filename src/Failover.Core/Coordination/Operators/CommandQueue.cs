using Failover.Coordination.Members;
using Failover.Serialization;
using Failover.Sessions;

namespace Failover.Coordination.Operators;

/// <summary>The operator commands that wait for an answer, by key; of each member only so many (<see cref="MemberLimits"/>).</summary>
internal sealed class CommandQueue
{
    /// <summary>What a command takes here beside its texts.</summary>
    private const int BytesPerCommand = 1_024;

    private readonly SortedDictionary<string, PendingCommand> _pending = new(StringComparer.Ordinal);

    /// <summary>What the commands of each member take.</summary>
    private readonly Dictionary<string, int> _bytes = new(StringComparer.Ordinal);

    /// <summary>What waits, as it is now.</summary>
    public IReadOnlyList<KeyValuePair<string, PendingCommand>> All => [.. _pending];

    /// <summary>The waiting command with that key, or null.</summary>
    public OperatorCommand? Find(string key) => _pending.GetValueOrDefault(key)?.Command;

    /// <summary>Takes a command in, or says why not.</summary>
    public OperatorResult? Add(Link link, OperatorCommand command)
    {
        var bytes = SizeOf(command);
        if (bytes > MemberLimits.CommandBytes && command is OperatorCommand.NoteRefusal note)
        {
            // It may repeat what an operator typed, at any length.
            command = note with { Message = MemberLimits.Shorten(note.Message)!, Field = MemberLimits.Shorten(note.Field) };
            bytes = SizeOf(command);
        }

        if (bytes > MemberLimits.CommandBytes)
        {
            return Refuse(
                command,
                OperatorOutcome.Invalid,
                $"the command takes {bytes} bytes, and may take {MemberLimits.CommandBytes}: shorten its texts");
        }

        var (member, key) = (link.Id.Member, command.By.Key);
        var pending = _pending.GetValueOrDefault(key) ?? new PendingCommand();
        var waiting = _bytes.GetValueOrDefault(member) - (pending.Find(member, command)?.Bytes ?? 0) + bytes;
        if (waiting > MemberLimits.WaitingCommandBytes)
        {
            return Refuse(
                command,
                OperatorOutcome.Unavailable,
                $"too many commands from {member} wait for an answer; nothing was done, ask again in a moment");
        }

        pending.Set(new Asker(member, link.Channel, command, bytes));
        _pending[key] = pending;
        _bytes[member] = waiting;
        return null;
    }

    /// <summary>Takes out who waits for the answer to that key.</summary>
    public IReadOnlyList<Asker> Remove(string key)
    {
        if (!_pending.Remove(key, out var pending))
        {
            return [];
        }

        foreach (var asker in pending.Askers)
        {
            _bytes[asker.Member] -= asker.Bytes;
        }

        return pending.Askers;
    }

    private static int SizeOf(OperatorCommand command) => BytesPerCommand + CoreCodec.Encode(new SessionMessage.Ask(command)).Length;

    /// <summary>An answer that the log does not have. Members wait for the log, unless they are told that nothing was changed.</summary>
    private static OperatorResult Refuse(OperatorCommand command, OperatorOutcome outcome, string message) =>
        new(command.By.Key, outcome, message, command.About) { IsDryRun = true, Digest = command.By.Digest };
}
