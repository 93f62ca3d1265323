using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using Microsoft.Extensions.Configuration;

namespace Failover.Cli.Serving;

/// <summary>The operators and viewers, each with a unique token.</summary>
/// <remarks>Surrounding white space is not part of a token, because one that comes from a file usually ends with a line break.</remarks>
internal sealed partial class TokenRegistry
{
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

        if (operatorToken is not null && FindProblem(operatorToken) is null && registry.Find(operatorToken) is null)
        {
            registry._holders.Add((DigestOf(operatorToken), new TokenHolder(DefaultOperator, true)));
        }

        return registry;
    }

    /// <summary>Returns why a text cannot be a token, without quoting it, or null if it can.</summary>
    public static string? FindProblem(string text)
    {
        var token = text.Trim();
        if (Variable().IsMatch(token))
        {
            return "it refers to a variable that was not expanded, so anyone who knows the variable's name could sign in";
        }

        if (token is ['"', .., '"'] or ['\'', .., '\''])
        {
            return "it is in quotes, which would be part of the token (unlike a shell, docker --env-file keeps them)";
        }

        if (FilePath().IsMatch(token) || File.Exists(token))
        {
            return "it is the path of a file, which is not read, so anyone who knows the path could sign in";
        }

        return token.Length >= MinTokenLength && PlainText.IsVisibleAscii(token)
            ? null
            : $"a token needs at least {MinTokenLength} ASCII characters, without spaces";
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

        if (FindProblem(token) is { } problem)
        {
            throw Invalid(key, $"is not valid: {problem}", "Set it to the token itself. To generate one, run: openssl rand -hex 16");
        }

        if (_holders.Exists(entry => entry.Holder.Name.Equals(holder.Name, StringComparison.OrdinalIgnoreCase)) || Find(token) is not null)
        {
            throw Invalid(key, "has the same name or token as another user", "Give each user one entry with a unique token.");
        }

        _holders.Add((DigestOf(token), holder));
    }

    private static CliException Invalid(string key, string problem, string fix) => CliException.Usage($"{key} {problem}.", fix);

    private static byte[] DigestOf(string token) => SHA256.HashData(Encoding.UTF8.GetBytes(token.Trim()));

    /// <summary>
    /// Matches ${NAME}, ${NAME:-default} and $(NAME) anywhere. The forms that a random password could contain, $NAME, %NAME%, $(command)
    /// and {{template}}, match only as the whole token.
    /// </summary>
    [GeneratedRegex("""
        \$\{[A-Za-z_]\w*([:?+=-][^}]*)?\} | \$\([A-Za-z_]\w*\)
        | ^["']?( \$(env:)?[A-Z_][A-Z0-9_]* | %[A-Za-z_]\w*% | \$\(.+\) | \$?\{\{.+\}\} )["']?$
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Variable();

    /// <summary>
    /// Matches a path by its beginning. A base64 token can also begin with a slash, so a text that has capital letters and only the
    /// characters of base64 matches only below a well-known directory.
    /// </summary>
    [GeneratedRegex("""
        ^( \.\.? | ~ | \$\w+ | %\w+% | [A-Za-z]: | \\ | file: | /?secrets | /(run|etc|var|mnt|opt|srv|tmp|usr|home|root|Users) )
          [/\\][\w./\\-]+$
        | ^/(?![A-Za-z0-9/]*[A-Z][A-Za-z0-9/]*$)[\w./-]+$
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex FilePath();
}
