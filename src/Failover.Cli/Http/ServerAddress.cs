using System.Text.RegularExpressions;

namespace Failover.Cli.Http;

/// <summary>The base URL of a member's management API.</summary>
internal sealed partial record ServerAddress
{
    public const string DefaultUrl = "http://localhost:8080";

    private const string DefaultPath = "/failover";

    private ServerAddress(Uri root)
    {
        Root = root;
    }

    /// <summary>The address that is used if none is specified, which is where <c>failover serve</c> listens by default.</summary>
    public static ServerAddress Default { get; } = new(new Uri($"{DefaultUrl}{DefaultPath}/")) { IsDefault = true };

    /// <summary>Whether the user specified no address.</summary>
    public bool IsDefault { get; private init; }

    /// <summary>Whether the user specified only <c>host:port</c>, so that http was assumed.</summary>
    public bool IsSchemeAssumed { get; private init; }

    /// <summary>Ends with a slash, so that routes can be appended.</summary>
    public Uri Root { get; }

    public Uri At(string route) => new(Root, route);

    /// <summary>Parses an address. Returns null and the problem if it is invalid.</summary>
    public static ServerAddress? Parse(string text, out string? problem)
    {
        var isBare = BareAddress().IsMatch(text);
        problem = Problem(isBare ? $"http://{text}" : text, out var uri);
        if (problem is not null)
        {
            return null;
        }

        var path = uri!.AbsolutePath.TrimEnd('/');
        return new ServerAddress(new UriBuilder(uri) { Path = (path.Length == 0 ? DefaultPath : path) + "/" }.Uri)
        {
            IsSchemeAssumed = isBare,
        };
    }

    public override string ToString() => Root.GetLeftPart(UriPartial.Path).TrimEnd('/');

    [GeneratedRegex(@"^([\w.-]+|\[[0-9A-Fa-f:.%]+\]):\d+(/.*)?$", RegexOptions.CultureInvariant)]
    private static partial Regex BareAddress();

    private static string? Problem(string text, out Uri? uri)
    {
        const string HasCredentials = "a URL must not contain a user name or password; use --token or --cert";
        if (!Uri.TryCreate(text, UriKind.Absolute, out uri) || uri.Scheme is not ("http" or "https") || uri.Host.Length == 0)
        {
            // A slash in a password makes the URL invalid, and the error must not repeat that password.
            return text.Contains('@', StringComparison.Ordinal)
                ? HasCredentials
                : $"'{text}' is not an http or https URL; use a form such as https://n1.example.com:8443, " +
                    "http://localhost:8080/failover or localhost:8080";
        }

        if (uri.UserInfo.Length > 0)
        {
            return HasCredentials;
        }

        return uri.Query.Length > 0 || uri.Fragment.Length > 0 ? $"'{text}' must not contain a query or a fragment" : null;
    }
}
