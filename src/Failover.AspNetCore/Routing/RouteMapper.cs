using Failover.AspNetCore.Access;
using Failover.AspNetCore.Responses;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Timeouts;
using Microsoft.AspNetCore.OutputCaching;
using Microsoft.AspNetCore.Routing;

namespace Failover.AspNetCore.Routing;

/// <summary>Maps the table of routes.</summary>
internal static class RouteMapper
{
    // Ordered after the real endpoints but before the application's fallback, which would return a page for a misspelled command.
    private const int OtherMethods = 1;
    private const int OtherPaths = 2;

    /// <summary>Maps the routes into a group.</summary>
    public static IEndpointConventionBuilder Map(RouteGroupBuilder group, ManagementApi api, IReadOnlyList<FailoverRoute> routes)
    {
        var pipeline = new RoutePipeline(api);
        foreach (var path in routes.GroupBy(route => route.Pattern))
        {
            foreach (var route in path)
            {
                Map(group, route, pipeline.For(route));
            }

            var allowed = string.Join(", ", path.SelectMany(Methods).Order());
            group.Map(path.Key, context => RejectMethodAsync(context, allowed)).WithOrder(OtherMethods);
        }

        group.Map("/{**path}", RejectPathAsync).WithOrder(OtherPaths);
        group.ExcludeFromDescription();
        ((IEndpointConventionBuilder)group).Finally(ImplicitPolicies.Suppress);

        // An output cache would also make a request wait for an equal one in progress, such as an event stream.
        group.WithMetadata(new OutputCacheAttribute { NoStore = true });
        if (api.Options.AllowAnonymousOnLoopback)
        {
            api.Logger.DevelopmentMode();
        }

        return group;
    }

    private static void Map(RouteGroupBuilder group, FailoverRoute route, RequestDelegate handle)
    {
        var endpoint = group.MapMethods(route.Pattern, Methods(route), handle).WithDisplayName($"Failover {route.Id}");
        if (!route.IsPage)
        {
            endpoint.DisableCookieRedirect();
        }

        if (route.IsStream)
        {
            endpoint.WithMetadata(new DisableRequestTimeoutAttribute());
        }
    }

    private static IEnumerable<string> Methods(FailoverRoute route) =>
        route.AllowsHead ? [route.Method, HttpMethods.Head] : [route.Method];

    private static Task RejectMethodAsync(HttpContext context, string allowed)
    {
        ResponseWriter.SetHeaders(context.Response);
        context.Response.Headers.Allow = allowed;
        return ResponseWriter.ProblemAsync(
            context, Problems.Create(StatusCodes.Status405MethodNotAllowed, $"this endpoint allows only {allowed}"));
    }

    private static Task RejectPathAsync(HttpContext context)
    {
        ResponseWriter.SetHeaders(context.Response);
        return ResponseWriter.ProblemAsync(
            context, Problems.Create(StatusCodes.Status404NotFound, "no endpoint matches this path; see openapi.json for the endpoints"));
    }
}
