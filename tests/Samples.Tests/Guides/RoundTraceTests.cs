using System.Collections.Concurrent;
using System.Diagnostics;
using Failover;
using Microsoft.Extensions.DependencyInjection;
using OpenTelemetry;
using OpenTelemetry.Trace;
using Samples.Tests.Docs;

namespace Samples.Tests.Guides;

/// <summary>The manual's example for the traces of rounds, as it is printed.</summary>
[Collection<RunsAlone>]
public sealed class RoundTraceTests
{
    [Fact]
    public async Task The_example_exports_the_span_of_a_round_and_no_other_span()
    {
        var example = new DocsPage("docs/operations/monitoring.md").LoadApplication("AddSource");
        var spans = new ConcurrentQueue<string>();
        await using var cluster = new RecipeCluster(builder =>
        {
            builder.Services.AddFailover(builder.Configuration.GetSection("Failover"))
                .AddElection("invoices").AddLeaderLoop<InvoiceSender>("invoices", TimeSpan.FromHours(1));
            builder.Services.ConfigureOpenTelemetryTracerProvider(traces => traces.AddProcessor(new SpanRecorder(spans)));
            return example(builder);
        });

        await cluster.StartVoterAsync();

        await Eventually.TrueAsync("no span was exported", () => Task.FromResult(!spans.IsEmpty));
        Assert.All(spans, span => Assert.Equal("failover.round", span));
    }

    private sealed class SpanRecorder(ConcurrentQueue<string> spans) : BaseProcessor<Activity>
    {
        public override void OnEnd(Activity data) => spans.Enqueue(data.OperationName);
    }

    private sealed class InvoiceSender : ILeaderRound
    {
        public Task RunAsync(Leadership leadership, CancellationToken lost) => Task.CompletedTask;
    }
}
