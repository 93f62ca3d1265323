using System.Text.Json;
using Failover;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using OpenTelemetry.Metrics;

namespace Samples.Tests.Guides;

/// <summary>The manual's Prometheus queries for rounds, as they are printed.</summary>
[Collection<RunsAlone>]
public sealed class RoundQueryTests
{
    private const string Gauge = "failover_round_last_completed_seconds";
    private const string Buckets = "failover_round_duration_seconds_bucket";
    private const string Loop = """{failover_round="InvoiceSender"}""";

    private static readonly string Alert = ReadQueries("docs/guides/service-failures.md")[0];
    private static readonly string[] Queries = ReadQueries("docs/reference/metrics.md");

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_member_exports_the_series_that_the_queries_read()
    {
        await using var cluster = new RecipeCluster(builder =>
        {
            builder.Services.AddFailover(builder.Configuration.GetSection("Failover"))
                .AddElection("invoices").AddLeaderLoop<InvoiceSender>("invoices", TimeSpan.FromHours(1));
            builder.Services.AddOpenTelemetry().WithMetrics(metrics => metrics.AddMeter("Failover").AddPrometheusExporter());
            var app = builder.Build();
            app.UseOpenTelemetryPrometheusScrapingEndpoint();
            return app;
        });
        var member = await cluster.StartVoterAsync();
        using var client = member.Application.GetTestClient();
        string[] lines = [];

        await Eventually.TrueAsync("no round was exported", async () =>
        {
            lines = (await client.GetStringAsync("/metrics", Token)).Split('\n');
            return HasSeries(Gauge, "") && HasSeries(Buckets, "");
        });

        Assert.True(HasSeries(Buckets, "le=\"0.005\"") && HasSeries(Buckets, "le=\"3600"), string.Join('\n', lines));

        bool HasSeries(string name, string label) => lines.Any(line =>
            line.StartsWith($"{name}{{", StringComparison.Ordinal)
            && line.Contains(Loop.Trim('{', '}'), StringComparison.Ordinal)
            && line.Contains(label, StringComparison.Ordinal));
    }

    /// <summary>
    /// An hourly loop completes a round on web1 at minutes 1 and 61, and web1 is killed at minute 70. Its successor completes one at minute
    /// 71, and no further one. The series have one sample per minute.
    /// </summary>
    [Fact]
    public async Task The_queries_follow_an_hourly_loop_from_its_first_round_and_across_a_killed_leader()
    {
        var (age, duration) = (Queries[0], Queries[1]);
        var test = new
        {
            interval = "1m",
            input_series = new[]
            {
                Series(Gauge, "web1", "_ 60x59 3660x8 stale"),
                Series(Gauge, "web2", "_x71 4260x200"),
                Series(Buckets, "web1", "_ 0x68 stale", le: "5"),
                Series(Buckets, "web1", "_ 1x59 2x8 stale", le: "10"),
                Series(Buckets, "web1", "_ 1x59 2x8 stale", le: "+Inf"),
                Series(Buckets, "web2", "_x71 0x200", le: "5"),
                Series(Buckets, "web2", "_x71 1x200", le: "10"),
                Series(Buckets, "web2", "_x71 1x200", le: "+Inf"),
            },
            promql_expr_test = new[]
            {
                Expect(Alert, minute: 0, value: 1),
                Expect(Alert, minute: 2, value: null),
                Expect(Alert, minute: 70, value: null),
                Expect(Alert, minute: 160, value: null),
                Expect(Alert, minute: 162, value: 1),
                Expect(age, minute: 2, value: 60),
                Expect(age, minute: 70, value: 540),
                Expect(age, minute: 162, value: 5460),
                Expect(duration, minute: 2, value: 9.75),
                Expect(duration, minute: 70, value: 9.75),
                Expect(duration, minute: 160, value: 9.75),
            },
        };
        using var folder = new TempDirectory();

        // JSON is valid YAML.
        await File.WriteAllTextAsync(folder.PathOf("test.yaml"), JsonSerializer.Serialize(new { tests = new[] { test } }), Token);

        await Promtool.TestAsync(folder.PathOf(""));
    }

    private static string[] ReadQueries(string page) =>
        [.. File.ReadAllText(Path.Combine(Repository.Root, page)).Split("```promql").Skip(1).Select(block => block.Split("```")[0])];

    private static object Series(string name, string instance, string values, string le = "") =>
        new { series = $$"""{{name}}{failover_round="InvoiceSender",instance="{{instance}}",le="{{le}}"}""", values };

    /// <summary>Expects one result with this value, or no result. The query's labels are dropped, and its value is rounded.</summary>
    private static object Expect(string query, int minute, double? value) => new
    {
        expr = $"round(sum({query}) * 100) / 100",
        eval_time = $"{minute}m",
        exp_samples = value is null ? [] : new[] { new { labels = "{}", value } },
    };

    private sealed class InvoiceSender : ILeaderRound
    {
        public Task RunAsync(Leadership leadership, CancellationToken lost) => Task.CompletedTask;
    }
}
