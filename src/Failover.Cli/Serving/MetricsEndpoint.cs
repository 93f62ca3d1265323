using Failover.AspNetCore.Access;
using Failover.Coordination.Members;
using Failover.Diagnostics;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using OpenTelemetry;
using OpenTelemetry.Metrics;

namespace Failover.Cli.Serving;

/// <summary>Serves the member's metrics to Prometheus. They name the cluster and its elections, so they need a viewer's access.</summary>
internal static class MetricsEndpoint
{
    private const string AnonymousKey = "Metrics:AllowAnonymous";

    public static void AddTo(IServiceCollection services) => services.AddSingleton(_ => Sdk.CreateMeterProviderBuilder()
        .AddMeter(FailoverMetrics.MeterName)

        // The default limit of 2,000 series would hide the pending requests of further elections.
        .AddView("failover.requests.open", new MetricStreamConfiguration { CardinalityLimit = MemberLimits.Elections })
        .AddPrometheusExporter()
        .Build());

    /// <exception cref="CliException">The setting for anonymous access is invalid.</exception>
    public static void Map(WebApplication app, bool allowsLocalRequests)
    {
        var isPublic = BooleanSetting.Read(app.Configuration, AnonymousKey);
        app.MapPrometheusScrapingEndpoint("/metrics", meterProvider: null, pipeline => pipeline.Use(AuthorizeAsync), optionsName: null);

        async Task AuthorizeAsync(HttpContext context, RequestDelegate next)
        {
            var authentication = await context.AuthenticateAsync();
            if (isPublic || authentication.Succeeded || (allowsLocalRequests && DevelopmentMode.FindProblem(context) is null))
            {
                await next(context);
                return;
            }

            context.Response.StatusCode = StatusCodes.Status401Unauthorized;
            context.Response.Headers.WWWAuthenticate = "Bearer";
            context.Response.ContentType = "text/plain";
            await context.Response.WriteAsync(
                $"{(authentication.None ? "A token is required" : "The token was rejected")}. "
                + $"Send a viewer's token as a bearer token, or set {AnonymousKey} to true.\n",
                context.RequestAborted);
        }
    }
}
