using System.Text;
using Failover.AspNetCore.Access;
using Failover.AspNetCore.Routing;
using Microsoft.AspNetCore.Http;

namespace Failover.AspNetCore.OpenApi;

/// <summary>Serves the OpenAPI document.</summary>
internal static class OpenApiRoute
{
    private const string Pattern = "/openapi.json";

    public static FailoverRoute For(IReadOnlyList<FailoverRoute> routes)
    {
        // Cached, because the endpoint is anonymous and not rate-limited, and the document is expensive to generate.
        var last = Tuple.Create("", Array.Empty<byte>());
        return new()
        {
            Method = HttpMethods.Get,
            Pattern = Pattern,
            AccessLevel = AccessLevel.Open,
            Id = "getOpenApi",
            Summary = "This document.",
            Handle = HandleAsync,
        };

        async Task HandleAsync(HttpContext context, Caller caller)
        {
            var path = context.Request.PathBase.Add(context.Request.Path).Value!;
            var document = Volatile.Read(ref last);
            if (document.Item1 != path)
            {
                var text = OpenApiDocument.Create(routes, path[..^Pattern.Length]).ToJsonString();
                document = Tuple.Create(path, Encoding.UTF8.GetBytes(text));
                Volatile.Write(ref last, document);
            }

            context.Response.ContentType = "application/json";
            await context.Response.Body.WriteAsync(document.Item2, context.RequestAborted);
        }
    }
}
