using System.Buffers;
using System.Collections.Immutable;
using System.Text.Json;
using Failover.Elections;
using Failover.Following;
using Failover.Sessions;

namespace Failover.Serialization;

/// <summary>
/// Encodes and decodes log entries, snapshots and network messages. Decoding throws <see cref="InvalidDataException"/> for invalid input.
/// </summary>
internal static class CoreCodec
{
    /// <summary>Initializes the serializers before the first message and entry, which takes about 250 ms under the JIT.</summary>
    public static void Prepare() => _ = (CoreJson.Default.SessionMessage, CoreJson.Default.LogEntry);

    public static byte[] Encode(LogEntry entry) => JsonSerializer.SerializeToUtf8Bytes(entry, CoreJson.Default.LogEntry);

    public static byte[] Encode(SessionMessage message) =>
        JsonSerializer.SerializeToUtf8Bytes(message, CoreJson.Default.SessionMessage);

    public static byte[] Encode(ClusterState state) => new EncodedState(state).ToArray();

    public static byte[] Encode(StateQuery query) => JsonSerializer.SerializeToUtf8Bytes(query, CoreJson.Default.StateQuery);

    public static byte[] Encode(StateUpdate update) => JsonSerializer.SerializeToUtf8Bytes(update, CoreJson.Default.StateUpdate);

    public static StateQuery DecodeQuery(ReadOnlySpan<byte> bytes)
    {
        var query = Read(bytes, CoreJson.Default.StateQuery);
        Complete<StateQuery, string>(query, [.. query.Check?.Members ?? []]);
        return Complete<StateQuery, Voter>(query, [.. query.Check?.Voters ?? []]);
    }

    public static StateUpdate DecodeUpdate(ReadOnlySpan<byte> bytes)
    {
        var update = Read(bytes, CoreJson.Default.StateUpdate);
        return Complete(update, update.Entries);
    }

    public static LogEntry DecodeEntry(ReadOnlySpan<byte> bytes)
    {
        var entry = Read(bytes, CoreJson.Default.LogEntry);
        foreach (var leave in entry.Commands.OfType<Command.LeaveElections>())
        {
            Complete(entry, leave.Elections);
        }

        return Complete(entry, entry.Commands);
    }

    public static SessionMessage DecodeMessage(ReadOnlySpan<byte> bytes)
    {
        var message = Read(bytes, CoreJson.Default.SessionMessage);
        if (message is SessionMessage.Registrations registrations)
        {
            Complete(message, registrations.Items);
            Complete<SessionMessage, PartitionRegistration>(message, [.. registrations.PartitionSets ?? []]);
        }
        else if (message is SessionMessage.Rejections rejections)
        {
            Complete(message, rejections.Items);
        }
        else if (message is SessionMessage.KeySourceProblems problems)
        {
            Complete(message, problems.Items);
        }
        else if (message is SessionMessage.StuckServices stuck)
        {
            Complete(message, stuck.Items);
        }
        else if (message is SessionMessage.Renew renewal)
        {
            Complete<SessionMessage, KeySourceProblem>(message, [.. renewal.KeySources ?? []]);
            Complete<SessionMessage, StuckService>(message, [.. renewal.Stuck ?? []]);
        }

        if (message is SessionMessage.Leave leave)
        {
            Complete(message, leave.Elections);
        }

        return MessageRules.IsValid(message)
            ? message
            : throw new InvalidDataException($"A {message.GetType().Name} contains an invalid time value.");
    }

    public static ClusterState DecodeState(ReadOnlyMemory<byte> bytes) => StateCodec.Decode(new ReadOnlySequence<byte>(bytes));

    private static T Read<T>(ReadOnlySpan<byte> bytes, System.Text.Json.Serialization.Metadata.JsonTypeInfo<T> type)
    {
        try
        {
            return JsonSerializer.Deserialize(bytes, type)
                ?? throw new InvalidDataException($"Expected a {typeof(T).Name}, found null.");
        }
        catch (Exception error) when (error is JsonException or NotSupportedException or ArgumentException)
        {
            throw new InvalidDataException(
                $"These {bytes.Length} bytes are not a {typeof(T).Name} that this version can read: {error.Message}", error);
        }
    }

    /// <summary>The serializer enforces nullable annotations on properties, but not on list items.</summary>
    public static T Complete<T, TItem>(T read, ImmutableArray<TItem> items)
        where TItem : class? =>
        items.Contains(null!) ? throw new InvalidDataException($"A {typeof(T).Name} contains a null list item.") : read;
}
