using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace Failover.AspNetCore.Redirects;

/// <summary>Restores the encoding in which a client sent a path.</summary>
/// <remarks>
/// The server decodes <c>%2541</c> to <c>%41</c>, which <see cref="PathString.ToUriComponent"/> takes for an escape sequence. The raw
/// target alone is not enough, because middleware may have rewritten the path or added a proxy's prefix.
/// </remarks>
internal static class RedirectPath
{
    /// <summary>Encodes a request's path, with or without its base, so that the next server decodes it to the same value.</summary>
    public static string Encode(HttpContext context, PathString path)
    {
        var target = context.Features.Get<IHttpRequestFeature>()?.RawTarget ?? "";
        var sent = target.Split('?')[0].Split('/');
        var segments = (path.Value ?? "").Split('/');
        for (var fromEnd = 1; fromEnd < segments.Length; fromEnd++)
        {
            var isUnchanged = fromEnd <= sent.Length && Decode(sent[^fromEnd]) == segments[^fromEnd];
            segments[^fromEnd] = isUnchanged ? sent[^fromEnd] : EscapePercentSigns(segments[^fromEnd]);
        }

        return new PathString(string.Join('/', segments)).ToUriComponent();
    }

    /// <summary>Decodes as the server does, which leaves an encoded slash as it is.</summary>
    private static string Decode(string segment) => Uri.UnescapeDataString(
        segment.Replace("%2F", "%252F", StringComparison.Ordinal).Replace("%2f", "%252f", StringComparison.Ordinal));

    private static string EscapePercentSigns(string segment) =>
        segment.Replace("%", "%25", StringComparison.Ordinal).Replace("%252F", "%2F", StringComparison.OrdinalIgnoreCase);
}
