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
    private const string Loop = "failover_round=\"InvoiceSender\"";
    private const string Production = "cluster=\"eu\",namespace=\"production\",failover_cluster=\"shop\",failover_election=\"invoices\"";

    private static readonly string Alert = ReadQueries("docs/guides/service-failures.md")[0];
    private static readonly string Age = ReadQueries("docs/reference/metrics.md")[0];
    private static readonly string Duration = ReadQueries("docs/reference/metrics.md")[1];

    /// <summary>The labels of clusters that differ from production in one label each.</summary>
    public static TheoryData<string> OtherClusters =>
        [ProductionWith("eu", "us"), ProductionWith("production", "staging"), ProductionWith("shop", "crm")];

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
            && line.Contains(Loop, StringComparison.Ordinal)
            && line.Contains(label, StringComparison.Ordinal));
    }

    /// <summary>
    /// An hourly loop completes a round on web1 at minutes 1 and 61, and web1 is killed at minute 70. Its successor completes one at minute
    /// 71, and no further one. Meanwhile, the same loop completes a shorter round every minute in another cluster.
    /// </summary>
    [Theory]
    [MemberData(nameof(OtherClusters))]
    public Task The_queries_follow_an_hourly_loop_from_its_first_round_and_across_a_killed_leader(string other) => TestAsync(
        [
            Series(Gauge, Production, "web1", "_ 60x59 3660x8 stale"),
            Series(Gauge, Production, "web2", "_x71 4260x200"),
            Series(Buckets, Production, "web1", "_ 0x68 stale", le: "5"),
            Series(Buckets, Production, "web1", "_ 1x59 2x8 stale", le: "10"),
            Series(Buckets, Production, "web1", "_ 1x59 2x8 stale", le: "+Inf"),
            Series(Buckets, Production, "web2", "_x71 0x200", le: "5"),
            Series(Buckets, Production, "web2", "_x71 1x200", le: "10"),
            Series(Buckets, Production, "web2", "_x71 1x200", le: "+Inf"),
            .. HealthyLoop(other),
        ],
        [
            Expect(Alert, minute: 0, value: 1),
            Expect(Alert, minute: 2, value: null),
            Expect(Alert, minute: 70, value: null),
            Expect(Alert, minute: 160, value: null),
            Expect(Alert, minute: 162, value: 1),
            Expect(Age, minute: 2, (Production, 60), (other, 0)),
            Expect(Age, minute: 70, (Production, 540), (other, 0)),
            Expect(Age, minute: 162, (Production, 5460), (other, 0)),
            Expect(Duration, minute: 2, (Production, 9.75), (other, 4.75)),
            Expect(Duration, minute: 70, (Production, 9.75), (other, 4.75)),
            Expect(Duration, minute: 160, (Production, 9.75), (other, 4.75)),
        ]);

    [Theory]
    [MemberData(nameof(OtherClusters))]
    public Task The_alert_fires_if_the_loop_has_completed_rounds_only_in_another_cluster(string other) =>
        TestAsync(HealthyLoop(other), [Expect(Alert, minute: 100, value: 1)]);

    [Theory]
    [MemberData(nameof(OtherClusters))]
    public Task The_alert_keeps_firing_after_the_processes_are_gone(string other) => TestAsync(
        [Series(Gauge, Production, "web1", "0+60x10 stale"), .. HealthyLoop(other)],
        [Expect(Alert, minute: 99, value: null), Expect(Alert, minute: 101, value: 1), Expect(Alert, minute: 200, value: 1)]);

    [Theory]
    [MemberData(nameof(OtherClusters))]
    public Task The_alert_ignores_a_cluster_that_does_not_run_the_loop(string other) => TestAsync(
        [.. HealthyLoop(Production), new { series = $"failover_leadership_held{{{other}}}", values = "1x200" }],
        [Expect(Alert, minute: 100, value: null)]);

    [Fact]
    public Task The_queries_tell_the_elections_of_one_class_apart()
    {
        var reminders = ProductionWith("invoices", "reminders");
        return TestAsync(
            [Series(Gauge, Production, "web1", "0x20"), .. HealthyLoop(reminders)],
            [Expect(Age, minute: 10, (Production, 600), (reminders, 0)), Expect(Duration, minute: 10, (reminders, 4.75))]);
    }

    /// <summary>Evaluates the expectations for series that have one sample per minute.</summary>
    private static async Task TestAsync(object[] series, object[] expectations)
    {
        var test = new { interval = "1m", input_series = series, promql_expr_test = expectations };
        using var folder = new TempDirectory();

        // JSON is valid YAML.
        await File.WriteAllTextAsync(folder.PathOf("test.yaml"), JsonSerializer.Serialize(new { tests = new[] { test } }), Token);

        await Promtool.TestAsync(folder.PathOf(""));
    }

    private static string[] ReadQueries(string page) =>
        [.. File.ReadAllText(Path.Combine(Repository.Root, page)).Split("```promql").Skip(1).Select(block => block.Split("```")[0])];

    private static string ProductionWith(string value, string replacement) =>
        Production.Replace($"\"{value}\"", $"\"{replacement}\"", StringComparison.Ordinal);

    /// <summary>A loop that completes a round of less than 5 s every minute.</summary>
    private static object[] HealthyLoop(string labels) =>
    [
        Series(Gauge, labels, "web1", "0+60x200"),
        Series(Buckets, labels, "web1", "1+1x200", le: "5"),
        Series(Buckets, labels, "web1", "1+1x200", le: "10"),
        Series(Buckets, labels, "web1", "1+1x200", le: "+Inf"),
    ];

    private static object Series(string name, string labels, string instance, string values, string le = "") =>
        new { series = $$"""{{name}}{{{labels}},{{Loop}},instance="{{instance}}",le="{{le}}"}""", values };

    /// <summary>Expects one result without labels, or no result.</summary>
    private static object Expect(string query, int minute, double? value) => new
    {
        expr = query,
        eval_time = $"{minute}m",
        exp_samples = value is null ? [] : new[] { new { labels = "{}", value } },
    };

    /// <summary>Expects exactly these results for the loop, after rounding.</summary>
    private static object Expect(string query, int minute, params (string Labels, double Value)[] results) => new
    {
        expr = $"round(({query}) * 100) / 100",
        eval_time = $"{minute}m",
        exp_samples = results.Select(result => new { labels = $"{{{result.Labels},{Loop}}}", value = result.Value }),
    };

    private sealed class InvoiceSender : ILeaderRound
    {
        public Task RunAsync(Leadership leadership, CancellationToken lost) => Task.CompletedTask;
    }
}
