using System.Security.Claims;
using System.Security.Cryptography;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.RegularExpressions;
using Failover.AspNetCore;
using Microsoft.AspNetCore.Authentication;
using Microsoft.Extensions.Options;

namespace Web;

/// <summary>
/// Authenticates the CLI by a bearer token from the setting <c>Operators:NAME</c>. An application that already has authentication defines
/// the two policies with that instead.
/// </summary>
internal sealed partial class OperatorTokens(
    IConfiguration configuration, IOptionsMonitor<AuthenticationSchemeOptions> options, ILoggerFactory loggers, UrlEncoder encoder)
    : AuthenticationHandler<AuthenticationSchemeOptions>(options, loggers, encoder)
{
    public static void AddTo(WebApplicationBuilder builder)
    {
        foreach (var entry in Operators(builder.Configuration))
        {
            if (FindProblem(entry.Value!.Trim()) is { } problem)
            {
                throw new InvalidOperationException($"{entry.Path} {problem}. Set it to the token itself.");
            }
        }

        if (Operators(builder.Configuration).Any())
        {
            builder.Services.AddAuthenticationCore(schemes => schemes.AddScheme<OperatorTokens>("token", displayName: null));
            builder.Services.AddWebEncoders();

            // Without the scheme's name, the policies would admit every user of a login that the application adds later.
            builder.Services.AddAuthorizationBuilder()
                .AddPolicy(FailoverPolicies.View, policy => policy.AddAuthenticationSchemes("token").RequireAuthenticatedUser())
                .AddPolicy(FailoverPolicies.Operate, policy => policy.AddAuthenticationSchemes("token").RequireAuthenticatedUser());
        }
    }

    protected override Task<AuthenticateResult> HandleAuthenticateAsync()
    {
        var header = Encoding.UTF8.GetBytes(Request.Headers.Authorization.ToString());
        foreach (var entry in Operators(configuration))
        {
            if (CryptographicOperations.FixedTimeEquals(header, Encoding.UTF8.GetBytes($"Bearer {entry.Value!.Trim()}")))
            {
                var identity = new ClaimsIdentity([new Claim(ClaimTypes.Name, entry.Key)], Scheme.Name);
                return Task.FromResult(AuthenticateResult.Success(new(new ClaimsPrincipal(identity), Scheme.Name)));
            }
        }

        return Task.FromResult(AuthenticateResult.NoResult());
    }

    /// <summary>Anyone could guess a path, or the name of a missing variable, which Kubernetes and systemd pass on as text.</summary>
    private static string? FindProblem(string token) => token switch
    {
        _ when Variable().IsMatch(token) => "refers to a variable that was not expanded",
        _ when FilePath().IsMatch(token) || File.Exists(token) => "is the path of a file, which is not read",
        ['"', .., '"'] or ['\'', .., '\''] => "is in quotes, which docker --env-file does not remove",
        _ => null,
    };

    [GeneratedRegex(@"\$\{\w+.*\}|\$\(\w+.*\)|^\$[A-Z_][A-Z0-9_]*$|^%\w+%$")]
    private static partial Regex Variable();

    /// <summary>Matches a path, but not a base64 token that begins with a slash.</summary>
    [GeneratedRegex("""
        ^( \.\.? | ~ | \$\w+ | %\w+% | [A-Za-z]: | \\ | file: | /?secrets | /(run|etc|var|mnt|opt|srv|tmp|usr|home|root|Users) )
          [/\\][\w./\\-]+$
        | ^/(?![A-Za-z0-9/]*[A-Z][A-Za-z0-9/]*$)[\w./-]+$
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex FilePath();

    private static IEnumerable<IConfigurationSection> Operators(IConfiguration configuration) =>
        configuration.GetSection("Operators").GetChildren().Where(entry => !string.IsNullOrWhiteSpace(entry.Value));
}
