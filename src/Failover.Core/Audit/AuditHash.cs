using System.Buffers;
using System.Buffers.Binary;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;

namespace Failover.Audit;

/// <summary>
/// Chains a record to its predecessor with SHA-256. Fields are length-prefixed so that different records never produce the same input.
/// </summary>
internal static class AuditHash
{
    public static string Of(string before, AuditRecord record) => Of(
        before,
        record.Number.ToString(CultureInfo.InvariantCulture),
        record.Index.ToString(CultureInfo.InvariantCulture),
        record.RaftTerm.ToString(CultureInfo.InvariantCulture),
        record.At.UtcTicks.ToString(CultureInfo.InvariantCulture),
        record.Coordinator,
        record.Verb,
        record.Election,
        record.Request.ToString(CultureInfo.InvariantCulture),
        record.Revision.ToString(CultureInfo.InvariantCulture),
        record.Member,
        record.From,
        record.Term.ToString(CultureInfo.InvariantCulture),
        record.Cause?.ToString(),
        record.Actor,
        record.Method,
        record.Address,
        record.Reason,
        record.EvidenceDigest,
        record.Detail,
        record.Refused ? "refused" : "done",
        record.VacantMs?.ToString("R", CultureInfo.InvariantCulture));

    /// <summary>
    /// Hashes in one call from a pooled buffer, because thousands of elections may start or change leader together, each with a record.
    /// </summary>
    private static string Of(params string?[] fields)
    {
        var room = 0;
        foreach (var field in fields)
        {
            room += sizeof(int) + Encoding.UTF8.GetMaxByteCount(field?.Length ?? 0);
        }

        var (text, end) = (ArrayPool<byte>.Shared.Rent(room), 0);
        foreach (var field in fields)
        {
            var length = field is null ? 0 : Encoding.UTF8.GetBytes(field, 0, field.Length, text, end + sizeof(int));
            BinaryPrimitives.WriteInt32LittleEndian(text.AsSpan(end), field is null ? -1 : length);
            end += sizeof(int) + length;
        }

        var hash = SHA256.HashData(text.AsSpan(0, end));
        ArrayPool<byte>.Shared.Return(text);
        return Convert.ToHexStringLower(hash);
    }
}
