using System.Globalization;
using Failover.Fencing;
using Microsoft.AspNetCore.Http;

namespace Microsoft.AspNetCore.Builder;

/// <summary>Adds fencing to an endpoint, so that it rejects requests from a former leader.</summary>
public static class RequireTermExtensions
{
    /// <summary>
    /// Requires each request to carry a term in the <see cref="HttpFence.Header"/> header. The endpoint returns 428 (Precondition Required)
    /// if the header is missing or invalid, and 412 (Precondition Failed) if a higher term has been seen. Requests are serialized: each
    /// waits until the previous handler has returned.
    /// </summary>
    /// <param name="endpoint">The endpoint.</param>
    /// <param name="path">The file that stores the highest term, as in <see cref="FileFence"/>. Endpoints may share it.</param>
    public static RouteHandlerBuilder RequireTerm(this RouteHandlerBuilder endpoint, string path)
    {
        ArgumentNullException.ThrowIfNull(endpoint);
        ArgumentException.ThrowIfNullOrWhiteSpace(path);
        return endpoint.AddEndpointFilter(async (context, next) =>
        {
            var http = context.HttpContext;
            string? sent = http.Request.Headers[HttpFence.Header];
            if (!long.TryParse(sent, NumberStyles.None, CultureInfo.InvariantCulture, out var term) || term < 1)
            {
                return Results.Problem(
                    $"Send the term of your leadership in the header {HttpFence.Header}.",
                    statusCode: StatusCodes.Status428PreconditionRequired);
            }

            try
            {
                using (await FileFence.EnterAsync(path, term, http.RequestAborted))
                {
                    return await next(context);
                }
            }
            catch (StaleTermException rejection) when (rejection.Term == term)
            {
                http.Response.Headers[HttpFence.Header] = rejection.HighestTerm.ToString(CultureInfo.InvariantCulture);
                return Results.Problem(rejection.Message, statusCode: StatusCodes.Status412PreconditionFailed);
            }
        });
    }
}
