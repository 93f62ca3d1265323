using System.Security.Cryptography;
using System.Text;
using Microsoft.Extensions.Configuration;

namespace Failover.Cli.Serving;

/// <summary>The operators and viewers, each with a unique token.</summary>
internal sealed class OperatorBook
{
    /// <summary>What a valid token looks like.</summary>
    public const string TokenRule = "a token needs at least 16 ASCII characters, without spaces";

    /// <summary>The name under which the audit trail records the holder of the token from the command line.</summary>
    private const string DefaultOperator = "operator";

    private const string OperatorsKey = "Operators";
    private const string ViewersKey = "Viewers";
    private const int ShortestToken = 16;

    private readonly List<(byte[] Digest, TokenHolder Holder)> _holders = [];

    /// <summary>Whether no user is configured.</summary>
    public bool IsEmpty => _holders.Count == 0;

    /// <summary>Reads the <c>Operators</c> and <c>Viewers</c> sections, which map names to tokens.</summary>
    /// <param name="configuration">The host's configuration.</param>
    /// <param name="operatorToken">The token of one more operator, or null. It is skipped if it is invalid or already configured.</param>
    /// <exception cref="CliException">A name or token is invalid.</exception>
    public static OperatorBook Read(IConfiguration configuration, string? operatorToken)
    {
        var book = new OperatorBook();
        foreach (var (section, operates) in new[] { (OperatorsKey, true), (ViewersKey, false) })
        {
            if (configuration[section] is { Length: > 0 })
            {
                throw Refuse(section, "must be a section", $"Set one token per user, as {section}:anna or the variable {section}__anna.");
            }

            foreach (var person in configuration.GetSection(section).GetChildren())
            {
                book.Add(person.Path, new TokenHolder(person.Key, operates), person.Value ?? "");
            }
        }

        if (operatorToken is not null && IsValid(operatorToken) && book.Find(operatorToken) is null)
        {
            book._holders.Add((DigestOf(operatorToken), new TokenHolder(DefaultOperator, true)));
        }

        return book;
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
            throw Refuse(SafeText.Of(key), "cannot be recorded in the audit trail", "Use a name of 1 to 200 printable characters.");
        }

        if (!IsValid(token))
        {
            throw Refuse(key, $"is not valid: {TokenRule}", "To generate one, run: openssl rand -hex 16");
        }

        if (_holders.Exists(entry => entry.Holder.Name.Equals(holder.Name, StringComparison.OrdinalIgnoreCase)) || Find(token) is not null)
        {
            throw Refuse(key, "has the same name or token as another user", "Give each user one entry with a unique token.");
        }

        _holders.Add((DigestOf(token), holder));
    }

    private static bool IsValid(string token) => token.Length >= ShortestToken && PlainText.IsVisibleAscii(token);

    private static CliException Refuse(string key, string problem, string wayOut) => CliException.Usage($"{key} {problem}.", wayOut);

    private static byte[] DigestOf(string token) => SHA256.HashData(Encoding.UTF8.GetBytes(token));
}
