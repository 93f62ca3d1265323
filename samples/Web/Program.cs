using Failover;
using OpenTelemetry;
using OpenTelemetry.Trace;

var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSystemd().AddWindowsService(); // Each does something only where such a service manager has started the process.
builder.Services.AddFailover(builder.Configuration.GetSection("Failover"))
    .AddElection("jobs")
    .AddLeaderService<Jobs>("jobs")
    .ConfigureHttp(http => http.AllowAnonymousOnLoopback = builder.Environment.IsDevelopment());
Web.OperatorTokens.AddTo(builder);
builder.Services.AddHealthChecks().AddFailover("jobs");
if (builder.Configuration["OTEL_EXPORTER_OTLP_ENDPOINT"] is not null) // Where somebody collects them, as Aspire's dashboard does.
{
    builder.Services.AddOpenTelemetry()
        .WithLogging(null, logs => logs.IncludeFormattedMessage = true)
        .WithMetrics(metrics => metrics.AddMeter("Failover"))
        .WithTracing(traces => traces.AddSource("Failover").SetSampler<AllButRenewals>())
        .UseOtlpExporter();
}

var app = builder.Build();
app.MapFailover("/failover"); // The dashboard; who may act is for the application's authorization policies to say.
app.MapHealthChecks("/health/live", new() { Predicate = check => check.Tags.Contains("live") });
app.MapHealthChecks("/health/ready", new() { Predicate = check => check.Tags.Contains("ready") });
app.MapGet("/", ([FromKeyedServices("jobs")] ILeaderElection jobs) => new
{
    jobs.IsLeader,
    jobs.Current.Term,
    Leader = jobs.Current.Leader?.Member,
});
await app.RunAsync();

/// <summary>Every member renews its lease several times a second: nobody would find anything else among those.</summary>
internal sealed class AllButRenewals : Sampler
{
    public override SamplingResult ShouldSample(in SamplingParameters samplingParameters) => new(samplingParameters.Name != "failover.renewal");
}

/// <summary>Runs on the leader, and only there.</summary>
internal sealed class Jobs : LeaderService
{
    protected override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
    {
        Console.WriteLine($"leading in term {leadership.Term}");
        await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost);
    }
}
