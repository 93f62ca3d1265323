using System.Diagnostics.Metrics;
using System.Net;
using System.Text.RegularExpressions;
using Failover;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using OpenTelemetry.Metrics;
using Samples.Tests.Docs;

namespace Samples.Tests.Guides;

/// <summary>The rules of <c>deploy/prometheus</c> ask for metrics that there are, and fire when they should.</summary>
[Collection<RunsAlone>]
public sealed partial class PrometheusTests
{
    private const string Rules = "deploy/prometheus/alerts.yaml";
    private const string Guide = "docs/operations/monitoring.md";

    private static CancellationToken Cancelled => TestContext.Current.CancellationToken;

    /// <summary>Scrapes a member as Prometheus would. Of a certificate, and of what never happened, it shows nothing.</summary>
    [Fact]
    public async Task A_member_shows_the_metrics_that_the_rules_ask_for()
    {
        var data = Directory.CreateTempSubdirectory("failover-metrics-");
        var builder = WebApplication.CreateSlimBuilder(["--urls=http://127.0.0.1:0", "--environment=Development"]);
        builder.Logging.ClearProviders();
        builder.Services.AddFailover(options => options.DataDirectory = data.FullName)
            .AddElection("dispatcher", election => election.ProgressTimeout = TimeSpan.FromHours(1))
            .AddLeaderLoop<EmptyRound>("dispatcher", TimeSpan.FromHours(1), loop => loop.MaxConcurrency = 1)
            .AddElectionGroup("tenant")
            .UseKeys<NoTenants>("tenant", TimeSpan.FromMinutes(1))
            .AddAuditFile(Path.Combine(data.FullName, "audit.jsonl"));
        builder.Services.AddOpenTelemetry().WithMetrics(metrics => metrics.AddMeter("Failover").AddPrometheusExporter());
        string text;
        await using (var app = builder.Build())
        {
            app.MapPrometheusScrapingEndpoint();
            await app.StartAsync(Cancelled);
            await app.Services.GetRequiredKeyedService<ILeaderElection>("dispatcher").WaitForLeadershipAsync(Cancelled);
            using var client = new HttpClient();
            var address = app.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!.Addresses.First();
            using var patience = new CancellationTokenSource(TimeSpan.FromMinutes(2));
            string[] awaited =
            [
                "failover_leadership_held{",
                "failover_promotions_total{",
                "failover_key_source_failing{",
                "failover_audit_sink_failing{",
                "failover_round_longest_wait_seconds{",
            ];
            do
            {
                text = await client.GetStringAsync($"{address}/metrics", patience.Token);
            }
            while (!awaited.All(series => text.Contains(series, StringComparison.Ordinal)));
        }

        data.Delete(recursive: true);
        string[] rare =
        [
            "failover_alerts_total",
            "failover_certificate_lifetime_seconds",
            "failover_certificate_remaining_seconds",
            "failover_service_stuck",
        ];
        var missing = Metric().Matches(await File.ReadAllTextAsync(Path.Combine(AppContext.BaseDirectory, Rules), Cancelled))
            .Select(match => match.Value).Distinct()
            .Where(name => !Regex.IsMatch(text, $"(?m)^{name}(\\{{| )"));

        // That gauge has a series only if a scrape happens during a vacancy.
        Assert.Equal(rare, missing.Except(["failover_vacancy_open"]).Order());
        Assert.Matches("(?m)^failover_vacancy_duration_seconds_bucket\\{.*le=\"0.005\"", text);
        Assert.Matches("(?m)^failover_requests_total\\{.*failover_election=\"dispatcher\".*\\} 0( |$)", text);
        Assert.Matches("(?m)^failover_requests_open\\{.*failover_election=\"dispatcher\".*\\} 0( |$)", text);
        Assert.DoesNotMatch("(?m)^failover_(?!.*failover_cluster=\"failover\")", text);
    }

    [Fact]
    public async Task An_application_that_already_exports_metrics_keeps_them_and_gains_no_endpoint()
    {
        var builder = WebApplication.CreateSlimBuilder(["--urls=http://127.0.0.1:0"]);
        builder.Logging.ClearProviders();
        builder.Services.AddOpenTelemetry().WithMetrics(metrics => metrics.AddMeter("Shop").AddPrometheusExporter());
        await using var app = new DocsPage(Guide).LoadApplication("AddMeter(\"Failover\"));")(builder);
        app.MapPrometheusScrapingEndpoint("/internal/metrics");
        await app.StartAsync(Cancelled);
        Count(app, "Shop", "shop.orders");
        Count(app, "Failover", "failover.promotions");

        using var client = new HttpClient { BaseAddress = new Uri(app.Urls.Single()) };
        var text = await client.GetStringAsync("/internal/metrics", Cancelled);
        using var added = await client.GetAsync("/metrics", Cancelled);

        Assert.Contains("shop_orders_total", text, StringComparison.Ordinal);
        Assert.Contains("failover_promotions_total", text, StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.NotFound, added.StatusCode);
    }

    [Fact]
    public async Task The_scrape_endpoint_is_served_only_on_its_own_port()
    {
        // The test cannot listen on 9464, so the example reads the port that the second listener was given.
        var page = new DocsPage(Guide, edit: code => code.Replace("9464", "new Uri(app.Urls.Last()).Port", StringComparison.Ordinal));
        var builder = WebApplication.CreateSlimBuilder(["--urls=http://127.0.0.1:0;http://127.0.0.1:0"]);
        builder.Logging.ClearProviders();
        await using var app = page.LoadApplication("LocalPort")(builder);
        app.MapGet("/metrics", () => "the application's own page");
        await app.StartAsync(Cancelled);
        Count(app, "Failover", "failover.promotions");

        using var client = new HttpClient();
        var scraped = await client.GetStringAsync($"{app.Urls.Last()}/metrics", Cancelled);

        Assert.Contains("failover_promotions_total", scraped, StringComparison.Ordinal);
        Assert.Equal("the application's own page", await client.GetStringAsync($"{app.Urls.First()}/metrics", Cancelled));
    }

    /// <summary>The cases are in <c>deploy/prometheus/test.yaml</c>.</summary>
    [Fact]
    public Task The_rules_fire_when_they_should() =>
        Promtool.TestAsync(Path.GetDirectoryName(Path.Combine(AppContext.BaseDirectory, Rules))!);

    private static void Count(WebApplication app, string meter, string counter) =>
        app.Services.GetRequiredService<IMeterFactory>().Create(meter).CreateCounter<long>(counter).Add(1);

    [GeneratedRegex(@"\bfailover_(?!(?:cluster|election|receiver|sink|alert_result|cause|pause|round)\b)\w+")]
    private static partial Regex Metric();

    private sealed class EmptyRound : ILeaderRound
    {
        public Task RunAsync(Leadership leadership, CancellationToken lost) => Task.CompletedTask;
    }

    private sealed class NoTenants : IElectionKeySource
    {
        public Task<IReadOnlyCollection<string>> GetKeysAsync(CancellationToken cancellationToken) =>
            Task.FromResult<IReadOnlyCollection<string>>([]);
    }
}
