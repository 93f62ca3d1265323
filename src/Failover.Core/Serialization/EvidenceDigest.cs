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
    public static string Of(Evidence evidence) =>
        Convert.ToHexStringLower(
            SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(evidence with { IsOldLeaderReplaced = false }, CoreJson.Default.Evidence)));
}
