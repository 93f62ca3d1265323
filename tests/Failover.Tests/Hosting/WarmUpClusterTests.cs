using System.Collections.Concurrent;
using System.Diagnostics;
using System.Diagnostics.Metrics;
using Failover.Hosting;
using Failover.Testing;

namespace Failover.Tests.Hosting;

public sealed class WarmUpClusterTests
{
    /// <summary>The JIT compiles the right code only if one leader crashes, another stops, and each is replaced.</summary>
    [Fact]
    public async Task The_warm_up_runs_a_crash_and_a_stop_without_visible_output()
    {
        var received = new ConcurrentBag<string>();
        using var traces = new ActivityListener
        {
            ShouldListenTo = source => source.Name is "Failover" or "Failover.Rounds",
            Sample = (ref ActivityCreationOptions<ActivityContext> _) => ActivitySamplingResult.AllData,
            ActivityStopped = activity => OnTelemetry(activity.OperationName, activity.TagObjects),
        };
        ActivitySource.AddActivityListener(traces);
        using var metrics = new MeterListener
        {
            InstrumentPublished = (instrument, listener) =>
            {
                if (instrument.Meter.Name == "Failover")
                {
                    listener.EnableMeasurementEvents(instrument);
                }
            },
        };
        metrics.SetMeasurementEventCallback<long>((instrument, _, tags, _) => OnTelemetry(instrument.Name, tags.ToArray()));
        metrics.SetMeasurementEventCallback<double>((instrument, _, tags, _) => OnTelemetry(instrument.Name, tags.ToArray()));
        metrics.Start();

        await using (var cluster = new WarmUpCluster())
        {
            await cluster.RunAsync(TestContext.Current.CancellationToken);
        }

        Assert.Empty(received);

        void OnTelemetry(string name, IEnumerable<KeyValuePair<string, object?>> tags)
        {
            if (tags.Any(tag => tag is { Key: "failover.election", Value: WarmUpCluster.Election }))
            {
                received.Add(name);
            }
        }
    }

    /// <summary>An error tracker would report them at every start. The event is process-wide, so the warm-up runs in a child.</summary>
    [Fact]
    public async Task The_warm_up_leaves_no_unobserved_task_exception()
    {
        var output = new ConcurrentQueue<string>();
        var program = Path.Combine(AppContext.BaseDirectory, "Failover.HostChild.dll");
        await using var child = MemberProcess.Start("warm-up", program, ["warm-up"], output.Enqueue);

        await child.Exited.SoonAsync();

        Assert.True(child.ExitCode == 0, $"Exit code {child.ExitCode}:\n{string.Join('\n', output)}");
    }
}
