using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.OutputCaching;
using Microsoft.Net.Http.Headers;

namespace Failover.AspNetCore.Responses;

/// <summary>Writes JSON responses, with headers that prevent caching, framing and MIME sniffing.</summary>
internal static class ResponseWriter
{
    /// <summary>The retry delay in seconds. A failover of a leader or the coordinator takes a second or two.</summary>
    private const string RetryAfter = "1";

    private const string DocumentPolicy = "default-src 'none'; frame-ancestors 'none'";

    /// <summary>Sets the headers common to all responses.</summary>
    public static void SetHeaders(HttpResponse response)
    {
        // A load balancer must never act on an old response.
        response.Headers.CacheControl = "no-store";
        response.Headers.XContentTypeOptions = "nosniff";
        response.Headers.ContentSecurityPolicy = DocumentPolicy;
        PreventOutputCaching(response.HttpContext);
    }

    /// <summary>
    /// Keeps the response out of ASP.NET Core's output cache, which ignores <c>Cache-Control</c>. Unlike endpoint metadata, this also works
    /// for the application's endpoints, and if the cache runs before routing.
    /// </summary>
    public static void PreventOutputCaching(HttpContext? context) =>
        context?.Features.Get<IOutputCacheFeature>()?.Context.AllowCacheStorage = false;

    /// <summary>Reports an outage in a header, because a JSON array has no place for it. Header values must be printable ASCII.</summary>
    public static void SetOutage(HttpResponse response, string? outage)
    {
        if (outage is not null)
        {
            response.Headers["Failover-Outage"] =
                string.Concat(outage.Select(character => character is >= ' ' and <= '~' ? character : '?'));
        }
    }

    /// <summary>Writes a 200 response with a JSON value.</summary>
    public static Task JsonAsync<T>(HttpContext context, T value, JsonTypeInfo<T> type) =>
        WriteAsync(context, value, type, "application/json");

    /// <summary>Writes a problem details response.</summary>
    public static Task ProblemAsync(HttpContext context, Problem problem)
    {
        context.Response.StatusCode = problem.Status;
        if (problem.Status is StatusCodes.Status503ServiceUnavailable or StatusCodes.Status429TooManyRequests)
        {
            context.Response.Headers.RetryAfter = RetryAfter;
        }

        return WriteAsync(context, problem, HttpJson.Of<Problem>(), "application/problem+json");
    }

    private static async Task WriteAsync<T>(HttpContext context, T value, JsonTypeInfo<T> type, string contentType)
    {
        var body = JsonSerializer.SerializeToUtf8Bytes(value, type);
        context.Response.Headers[HeaderNames.ContentType] = contentType;
        context.Response.ContentLength = body.Length;
        if (!HttpMethods.IsHead(context.Request.Method))
        {
            await context.Response.Body.WriteAsync(body, context.RequestAborted);
        }
    }
}
