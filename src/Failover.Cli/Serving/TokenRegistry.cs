using System.Security.Cryptography;
using System.Text;
using Microsoft.Extensions.Configuration;

namespace Failover.Cli.Serving;

/// <summary>The operators and viewers, each with a unique token.</summary>
internal sealed class TokenRegistry
{
    /// <summary>What a valid token looks like.</summary>
    public const string TokenRule = "a token needs at least 16 ASCII characters, without spaces";

    /// <summary>The name under which the audit trail records the holder of the token from the command line.</summary>
    private const string DefaultOperator = "operator";

    private const string OperatorsKey = "Operators";
    private const string ViewersKey = "Viewers";
    private const int MinTokenLength = 16;

    private readonly List<(byte[] Digest, TokenHolder Holder)> _holders = [];

    /// <summary>Whether no user is configured.</summary>
    public bool IsEmpty => _holders.Count == 0;

    /// <summary>Reads the <c>Operators</c> and <c>Viewers</c> sections, which map names to tokens.</summary>
    /// <remarks>The additional operator's token is skipped if it is invalid or already configured.</remarks>
    /// <exception cref="CliException">A name or token is invalid.</exception>
    public static TokenRegistry Read(IConfiguration configuration, string? operatorToken)
    {
        var registry = new TokenRegistry();
        foreach (var (section, operates) in new[] { (OperatorsKey, true), (ViewersKey, false) })
        {
            if (configuration[section] is { Length: > 0 })
            {
                throw Invalid(section, "must be a section", $"Set one token per user, as {section}:anna or the variable {section}__anna.");
            }

            foreach (var user in configuration.GetSection(section).GetChildren())
            {
                registry.Add(user.Path, new TokenHolder(user.Key, operates), user.Value ?? "");
            }
        }

        if (operatorToken is not null && IsValid(operatorToken) && registry.Find(operatorToken) is null)
        {
            registry._holders.Add((DigestOf(operatorToken), new TokenHolder(DefaultOperator, true)));
        }

        return registry;
    }

    /// <summary>Returns the token's holder, or null if it is unknown.</summary>
    public TokenHolder? Find(string token)
    {
        var digest = DigestOf(token);
        return _holders.Find(entry => CryptographicOperations.FixedTimeEquals(entry.Digest, digest)).Holder;
    }

    private void Add(string key, TokenHolder holder, string token)
    {
        if (holder.Name.Length > CommandLimits.Actor || !PlainText.IsPlain(holder.Name))
        {
            throw Invalid(SafeText.Of(key), "cannot be recorded in the audit trail", "Use a name of 1 to 200 printable characters.");
        }

        if (!IsValid(token))
        {
            throw Invalid(key, $"is not valid: {TokenRule}", "To generate one, run: openssl rand -hex 16");
        }

        if (_holders.Exists(entry => entry.Holder.Name.Equals(holder.Name, StringComparison.OrdinalIgnoreCase)) || Find(token) is not null)
        {
            throw Invalid(key, "has the same name or token as another user", "Give each user one entry with a unique token.");
        }

        _holders.Add((DigestOf(token), holder));
    }

    private static bool IsValid(string token) => token.Length >= MinTokenLength && PlainText.IsVisibleAscii(token);

    private static CliException Invalid(string key, string problem, string fix) => CliException.Usage($"{key} {problem}.", fix);

    private static byte[] DigestOf(string token) => SHA256.HashData(Encoding.UTF8.GetBytes(token));
}
