using System.Security.Cryptography;
using System.Text.Json;
using Failover.Serialization;

namespace Failover.Operations;

/// <summary>Distinguishes a retry from a different command that reuses the same idempotency key. Thread-safe.</summary>
public static class CommandDigest
{
    /// <summary>
    /// Returns the hexadecimal SHA-256 hash of the command, including its actor and reason. The hash excludes the idempotency key and the
    /// values that may differ between retries: the address, the authentication method and the time of authorization.
    /// </summary>
    /// <param name="command">The command; its digest is ignored.</param>
    public static string Of(OperatorCommand command)
    {
        ArgumentNullException.ThrowIfNull(command);
        var bare = command with { By = command.By with { Key = "", Method = null, Address = null, Digest = null } };
        if (bare is OperatorCommand.PromoteMember promotion)
        {
            bare = promotion with { AuthorizedAtAuditCount = null };
        }

        return Convert.ToHexStringLower(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(bare, CoreJson.Default.OperatorCommand)));
    }
}
