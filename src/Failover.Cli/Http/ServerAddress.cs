using System.Text.RegularExpressions;

namespace Failover.Cli.Http;

/// <summary>Where a member serves the operator interface: its address, with the path in front of the routes.</summary>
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

    /// <summary>Whether it was written as <c>host:port</c>, so that http is only assumed.</summary>
    public bool IsSchemeAssumed { get; private init; }

    /// <summary>Ends with a slash, so that routes can be appended.</summary>
    public Uri Root { get; }

    public Uri At(string route) => new(Root, route);

    /// <summary>Reads an address, or says what is wrong with it.</summary>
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
        if (!Uri.TryCreate(text, UriKind.Absolute, out uri) || uri.Scheme is not ("http" or "https") || uri.Host.Length == 0)
        {
            return $"'{text}' is not an http or https URL; write it like https://n1.example.com:8443, " +
                "http://localhost:8080/failover or localhost:8080";
        }

        if (uri.UserInfo.Length > 0)
        {
            return "a URL must not hold a user name or password; use --token or --cert";
        }

        return uri.Query.Length > 0 || uri.Fragment.Length > 0 ? $"'{text}' must end with its path: no ? and no #" : null;
    }
}
