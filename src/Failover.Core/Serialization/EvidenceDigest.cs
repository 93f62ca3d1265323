using System.Security.Cryptography;
using System.Text.Json;

namespace Failover.Serialization;

/// <summary>Computes the SHA-256 hash by which the audit trail identifies the evidence for a decision.</summary>
/// <remarks>
/// The hash covers only fields known to every version that reads the log. Otherwise members of different versions would produce different
/// audit trails.
/// </remarks>
internal static class EvidenceDigest
{
    public static string Of(Evidence evidence)
    {
        var known = evidence with
        {
            IsOldLeaderReplaced = false,
            VoidedApprovals = null,

            // The serializer does not reject null items, and log contents must never make the state machine throw.
            RecentPromotions = [.. evidence.RecentPromotions.Select(term => term is null ? null! : term with { DetectionMs = null })],
        };
        return Convert.ToHexStringLower(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(known, CoreJson.Default.Evidence)));
    }
}
