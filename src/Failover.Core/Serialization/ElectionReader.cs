using System.Buffers;
using System.Collections.Immutable;
using System.Text.Json;
using Failover.Elections;
using Failover.Sessions;

namespace Failover.Serialization;

/// <summary>
/// Reads the elections of one snapshot. Their histories are most of an old snapshot and repeat a few leaders and labels, so they bypass
/// the serializer, which would create those values again for every term.
/// </summary>
internal sealed class ElectionReader(ReadOnlySequence<byte> snapshot)
{
    private readonly SharedValues _shared = new();
    private readonly SharedValueReader<SessionId> _leaders = new(snapshot, CoreJson.Default.SessionId);
    private readonly SharedValueReader<VacancyCause> _causes = new(snapshot, CoreJson.Default.VacancyCause);
    private readonly SharedValueReader<IReadOnlyDictionary<string, string>> _labels =
        new(snapshot, CoreJson.Default.IReadOnlyDictionaryStringString);

    /// <summary>Reads the election at whose first token the reader is positioned.</summary>
    public ElectionState Read(ref Utf8JsonReader reader)
    {
        Expect(reader.TokenType, JsonTokenType.StartObject);
        var start = reader.Position;
        while (MoveToProperty(ref reader) && !reader.ValueTextEquals("history"u8))
        {
            reader.Skip();
        }

        Expect(reader.TokenType, JsonTokenType.PropertyName);
        var before = snapshot.Slice(start, reader.Position).ToArray();
        var history = ReadHistory(ref reader);
        var historyEnd = reader.Position;
        while (MoveToProperty(ref reader))
        {
            reader.Skip();
        }

        byte[] withoutHistory = [.. "{"u8, .. before, .. "[]"u8, .. snapshot.Slice(historyEnd, reader.Position).ToArray()];
        var election = JsonSerializer.Deserialize(withoutHistory, CoreJson.Default.ElectionSnapshotDto)!;
        return CoreCodec.Complete(election with { History = history }, election.Candidates).ToState(_shared);
    }

    private static bool MoveToProperty(ref Utf8JsonReader reader) => reader.Read() && reader.TokenType == JsonTokenType.PropertyName;

    private static void Expect(JsonTokenType found, JsonTokenType expected)
    {
        if (found != expected)
        {
            throw new JsonException($"An election or its history is malformed: expected {expected}, found {found}.");
        }
    }

    private ImmutableArray<TermRecord> ReadHistory(ref Utf8JsonReader reader)
    {
        reader.Read();
        Expect(reader.TokenType, JsonTokenType.StartArray);
        List<TermRecord> terms = [];
        while (reader.Read() && reader.TokenType == JsonTokenType.StartObject)
        {
            terms.Add(ReadTerm(ref reader));
        }

        Expect(reader.TokenType, JsonTokenType.EndArray);
        return [.. terms];
    }

    private TermRecord ReadTerm(ref Utf8JsonReader reader)
    {
        long? term = null;
        SessionId? leader = null;
        VacancyCause? cause = null;
        DateTimeOffset? at = null;
        IReadOnlyDictionary<string, string>? labels = null;
        double vacantMs = 0;
        double? detectionMs = null;
        while (MoveToProperty(ref reader))
        {
            if (reader.ValueTextEquals("term"u8))
            {
                reader.Read();
                term = reader.GetInt64();
            }
            else if (reader.ValueTextEquals("leader"u8))
            {
                leader = _leaders.Read(ref reader);
            }
            else if (reader.ValueTextEquals("cause"u8))
            {
                cause = _causes.Read(ref reader);
            }
            else if (reader.ValueTextEquals("at"u8))
            {
                reader.Read();
                at = reader.GetDateTimeOffset();
            }
            else if (reader.ValueTextEquals("labels"u8))
            {
                labels = _labels.Read(ref reader);
            }
            else if (reader.ValueTextEquals("vacantMs"u8))
            {
                reader.Read();
                vacantMs = reader.GetDouble();
            }
            else if (reader.ValueTextEquals("detectionMs"u8))
            {
                reader.Read();
                detectionMs = reader.TokenType == JsonTokenType.Null ? null : reader.GetDouble();
            }
            else
            {
                reader.Skip();
            }
        }

        if (term is null || leader is null || cause is null || at is null)
        {
            throw new JsonException("A record in an election's history lacks its term, leader, cause or time.");
        }

        return new TermRecord(term.Value, leader.Value, cause.Value, at.Value)
        {
            Labels = labels ?? ReadOnlyDictionary<string, string>.Empty,
            VacantMs = vacantMs,
            DetectionMs = detectionMs,
        };
    }
}
