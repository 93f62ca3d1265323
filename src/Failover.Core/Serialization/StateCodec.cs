using System.Buffers;
using System.Collections.Immutable;
using System.Text.Json;
using Failover.Audit;
using Failover.Elections;

namespace Failover.Serialization;

/// <summary>
/// Encodes and decodes a <see cref="ClusterSnapshot"/> one election at a time, because the elections can take hundreds of megabytes.
/// Everything else is the envelope, which is processed at once.
/// </summary>
internal static class StateCodec
{
    /// <summary>Copies of this size go to the large object heap, where the GC does not move them.</summary>
    private const int PieceLength = 96 * 1024;

    /// <summary>Encodes only as far as the result is enumerated. Each piece is valid until the next one is requested.</summary>
    public static IEnumerable<ReadOnlyMemory<byte>> Encode(ClusterState state)
    {
        var envelope = JsonSerializer.SerializeToUtf8Bytes(ToEnvelope(state), CoreJson.Default.ClusterSnapshot);
        var gap = JsonSearch.FindContent(envelope, "elections"u8)!.Value;
        yield return envelope.AsMemory(..gap);

        var buffer = new ArrayBufferWriter<byte>();
        using var writer = new Utf8JsonWriter(buffer, new JsonWriterOptions { SkipValidation = true });
        foreach (var (index, election) in state.Elections.Values.Index())
        {
            if (index > 0)
            {
                buffer.Write(","u8);
            }

            writer.Reset();
            JsonSerializer.Serialize(writer, ElectionSnapshotDto.Of(election), CoreJson.Default.ElectionSnapshotDto);
            writer.Flush();
            if (buffer.WrittenCount >= PieceLength)
            {
                yield return buffer.WrittenMemory;
                buffer.ResetWrittenCount();
            }
        }

        yield return buffer.WrittenMemory;
        yield return envelope.AsMemory(gap..);
    }

    /// <exception cref="InvalidDataException">The snapshot is malformed, or has a later format.</exception>
    public static ClusterState Decode(ReadOnlySequence<byte> bytes)
    {
        try
        {
            return Read(bytes);
        }
        catch (Exception error)
            when (error is JsonException or FormatException or NotSupportedException or ArgumentException or InvalidOperationException)
        {
            throw new InvalidDataException(
                $"These {bytes.Length} bytes are not a {nameof(ClusterSnapshot)} that this version can read: {error.Message}", error);
        }
    }

    private static ClusterState Read(ReadOnlySequence<byte> bytes)
    {
        var reader = new Utf8JsonReader(bytes);
        if (!JsonSearch.MoveTo(ref reader, "elections"u8) || !reader.Read() || reader.TokenType != JsonTokenType.StartArray)
        {
            throw new JsonException("The list of elections is missing.");
        }

        var before = bytes.Slice(0, reader.BytesConsumed);
        var elections = ReadElections(ref reader, new ElectionReader(bytes));
        byte[] envelope = [.. before.ToArray(), .. bytes.Slice(reader.BytesConsumed - 1).ToArray()];
        var snapshot = JsonSerializer.Deserialize(envelope, CoreJson.Default.ClusterSnapshot)!;
        CoreCodec.Complete<ClusterSnapshot, AuditRecord>(snapshot, [.. snapshot.EarlierDecisions ?? [], .. snapshot.Audit]);
        CoreCodec.Complete<ClusterSnapshot, PartitionSet>(snapshot, [.. snapshot.PartitionSets ?? []]);
        return snapshot.Format is >= DataFormat.Initial and <= DataFormat.Latest
            ? FromSnapshot(snapshot, elections)
            : throw new InvalidDataException(
                $"The snapshot has format {snapshot.Format}; this version reads formats {DataFormat.Initial} to {DataFormat.Latest}. " +
                "Upgrade this member first.");
    }

    private static List<ElectionState> ReadElections(ref Utf8JsonReader reader, ElectionReader electionReader)
    {
        List<ElectionState> elections = [];
        while (reader.Read() && reader.TokenType != JsonTokenType.EndArray)
        {
            elections.Add(electionReader.Read(ref reader));
        }

        return elections;
    }

    private static ClusterSnapshot ToEnvelope(ClusterState state) => new()
    {
        Format = state.Format,
        Index = state.Index,
        Members = [.. state.Members.Values],
        Elections = [],
        PartitionSets = state.PartitionSets.IsEmpty ? null : [.. state.PartitionSets.Values],
        Results = [.. state.ResultOrder.Select(key => state.Results[key])],
        LastRequest = state.LastRequest,
        Audit = [.. state.Audit.Records],
        EarlierDecisions = state.Audit.EarlierDecisions.ToArray() is { Length: > 0 } earlier ? earlier : null,
        AuditHead = state.Audit.Head,
        AuditCount = state.Audit.Count,
        Origin = state.Origin,
        LastForgotten = state.LastForgotten,
        LowestTerm = state.LowestTerm,
        LastRemovedTerm = state.LastRemovedTerm,
        Voters = state.Voters,
    };

    private static ClusterState FromSnapshot(ClusterSnapshot snapshot, List<ElectionState> elections) => new()
    {
        Format = snapshot.Format,
        Index = snapshot.Index,
        Members = Ordinal.Map(snapshot.Members, member => member.Name),
        Elections = ElectionTable.Of(elections),
        PartitionSets = Ordinal.Map(snapshot.PartitionSets ?? [], set => set.Name),
        Results = Ordinal.Map(snapshot.Results, result => result.Key),
        ResultOrder = ImmutableQueue.CreateRange(snapshot.Results.Select(result => result.Key)),
        LastRequest = snapshot.LastRequest,
        Audit = AuditTrail.Restore(snapshot.EarlierDecisions ?? [], [.. snapshot.Audit], snapshot.AuditHead, snapshot.AuditCount),
        Origin = snapshot.Origin,
        LastForgotten = snapshot.LastForgotten,
        LowestTerm = snapshot.LowestTerm,
        LastRemovedTerm = snapshot.LastRemovedTerm,
        Voters = snapshot.Voters,
    };
}
