using Microsoft.AspNetCore.Http;

namespace Failover.Cli.Serving;

/// <summary>The dashboard's path, and links to it. They are relative, because a proxy may publish the member below any path.</summary>
internal static class DashboardPath
{
    public const string Prefix = "/failover";

    /// <summary>Returns the link from a request's page to a page of the dashboard. A link within the dashboard never leaves it.</summary>
    /// <remarks>Endpoints ignore case but cookies do not, so a link from <c>/Failover/</c> leads to <c>/failover/</c>.</remarks>
    public static string LinkFrom(PathString request, string page = "")
    {
        var (from, to) = request.StartsWithSegments(Prefix, StringComparison.Ordinal, out var rest) && rest.HasValue
            ? (rest, page)
            : (request, $"{Prefix[1..]}/{page}");
        return $"./{string.Concat(Enumerable.Repeat("../", Math.Max(0, from.Value.AsSpan().Count('/') - 1)))}{to}";
    }
}
