using System.Globalization;
using Failover.AspNetCore.Responses;
using Failover.Shared;
using Microsoft.AspNetCore.Http;

namespace Failover.AspNetCore.Redirects;

/// <summary>Runs the endpoint on the leader, and redirects to the leader from every other member.</summary>
/// <remarks>
/// Two members at different log positions could redirect a request back and forth. Each redirect therefore carries the term of its target,
/// and a non-leader redirects again only to a higher term. Terms only increase, so no loop can form.
/// </remarks>
internal static class LeaderRedirect
{
    /// <summary>The query parameter that carries the term. It is removed before the endpoint runs.</summary>
    public const string TermParameter = "failover-term";

    /// <summary>Marks a client that finds the leader itself. It gets 421 instead of a redirect, which would drop its credentials.</summary>
    public const string RoutedHeader = "Failover-Routed";

    /// <summary>Returns a leader's advertised address if it is an HTTP URL.</summary>
    public static Uri? AddressOf(LeaderInfo leader) =>
        Uri.TryCreate(leader.Address, UriKind.Absolute, out var address) && address.Scheme is "http" or "https" ? address : null;

    /// <summary>Handles a request for an ordinary election or a partition.</summary>
    public static Task ForElectionAsync(HttpContext context, string election, RequestDelegate next) =>
        HandleAsync(context, LeaderView.OfElection(context.RequestServices, election), next);

    /// <summary>Handles a request for the key of a group that its route contains.</summary>
    public static Task ForKeyAsync(HttpContext context, string group, string routeParameter, RequestDelegate next)
    {
        ElectionKey key;
        try
        {
            key = new ElectionKey(group, Convert.ToString(context.Request.RouteValues[routeParameter], CultureInfo.InvariantCulture)!);
        }
        catch (ArgumentException error) when (error.ParamName == "key")
        {
            return RejectAsync(
                context,
                $"'{routeParameter}' must be valid Unicode text of 1 to {ElectionKey.MaxKeyLength} characters",
                StatusCodes.Status400BadRequest);
        }

        return HandleAsync(context, LeaderView.OfKey(context.RequestServices, key), next);
    }

    private static Task HandleAsync(HttpContext context, LeaderView view, RequestDelegate next)
    {
        var sentForTerm = TakeTerm(context.Request);
        if (view.IsLeader)
        {
            // This includes a leader that is stopping. It has no successor until its services have ended, so a rejected request would wait
            // for the slowest of them.
            return next(context);
        }

        var election = ElectionNames.Display(view.Election);
        if (context.Request.Headers.ContainsKey(RoutedHeader))
        {
            return RejectAsync(context, $"this member is not the leader of '{election}'", StatusCodes.Status421MisdirectedRequest);
        }

        if (view.IsOutOfDate)
        {
            return RejectAsync(context, Problems.DescribeUnknownLeader(election));
        }

        if (view.Current is not { } now)
        {
            return RejectAsync(context, $"there is no election '{election}'", StatusCodes.Status404NotFound);
        }

        if (now.Leader is not { } leader)
        {
            return RejectAsync(context, $"'{election}' has no leader");
        }

        if (now.IsSelf)
        {
            return RejectAsync(context, $"this member is the recorded leader of '{election}', but cannot currently act as leader");
        }

        if (sentForTerm == now.Term)
        {
            return RejectAsync(
                context,
                $"the redirect to the leader of '{election}', {leader.Member}, reached a process that does not lead: " +
                "if this persists, give each member an AdvertisedAddress that reaches only that member");
        }

        if (sentForTerm > now.Term)
        {
            return RejectAsync(
                context, $"the leader of '{election}' is changing: this member knows of no newer leader than the one in the redirect");
        }

        return AddressOf(leader) is { } address
            ? RedirectAsync(context, address, now.Term)
            : RejectAsync(
                context, $"the leader of '{election}', {leader.Member}, advertises no HTTP address: set AdvertisedAddress on that member");
    }

    private static Task RedirectAsync(HttpContext context, Uri address, long term)
    {
        // A path in the advertised address is the leader's path base. Without one, assume that it has the same path base as this member.
        var request = context.Request;
        var path = address.AbsolutePath == "/" ? request.PathBase.Add(request.Path) : request.Path;
        var query = request.QueryString.Add(TermParameter, term.ToString(CultureInfo.InvariantCulture));
        context.Response.StatusCode = StatusCodes.Status307TemporaryRedirect;
        context.Response.Headers.CacheControl = "no-store";
        context.Response.Headers.Location =
            address.GetLeftPart(UriPartial.Path).TrimEnd('/') + RedirectPath.Encode(context, path) + query.ToUriComponent();
        return Task.CompletedTask;
    }

    private static Task RejectAsync(HttpContext context, string detail, int status = StatusCodes.Status503ServiceUnavailable)
    {
        context.Response.Headers.CacheControl = "no-store";
        return ResponseWriter.ProblemAsync(context, Problems.Create(status, detail));
    }

    private static long TakeTerm(HttpRequest request)
    {
        if (!long.TryParse(request.Query[TermParameter], NumberStyles.None, CultureInfo.InvariantCulture, out var term))
        {
            return 0;
        }

        // Edit the raw query string, so that the other parameters keep their original encoding.
        var rest = request.QueryString.Value!.TrimStart('?').Split('&')
            .Where(part => !part.StartsWith(TermParameter + "=", StringComparison.OrdinalIgnoreCase));
        var query = string.Join('&', rest);
        request.QueryString = query.Length == 0 ? QueryString.Empty : new QueryString("?" + query);
        return term;
    }
}
