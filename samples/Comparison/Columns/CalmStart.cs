using System.Diagnostics;
using System.Runtime.Versioning;

namespace Comparison.Columns;

/// <summary>
/// Starts the clusters and their workload, and starts the counters once all are stable. JIT compilation in up to nine new processes can
/// overload a small machine enough to disconnect members before any fault is injected.
/// </summary>
[UnsupportedOSPlatform("windows")]
internal sealed class CalmStart(IReadOnlyList<Column> columns, Action<string> say)
{
    private static readonly TimeSpan StartPatience = TimeSpan.FromSeconds(120);

    /// <summary>How long a cluster must stay unchanged under load to count as stable.</summary>
    private static readonly TimeSpan Calm = TimeSpan.FromSeconds(4);

    /// <summary>The fraction of all CPUs below which the members are assumed to have JIT-compiled their hot paths.</summary>
    private const double CalmShare = 0.6;

    private static readonly TimeSpan CalmPatience = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan StepDownPatience = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan ShareInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Glance = TimeSpan.FromMilliseconds(100);

    private readonly Stopwatch _sinceStart = new();

    /// <summary>
    /// Whether to also wait until no leader is the coordinator. Such a leader takes longer to fail over, which would skew comparisons.
    /// </summary>
    public bool IsForMeasuring { get; init; }

    /// <summary>Whether the clusters became stable before the counters started.</summary>
    public bool IsCalm { get; private set; }

    /// <summary>Whether the counters have started.</summary>
    public bool IsOver { get; private set; }

    /// <summary>Describes what startup is still waiting for.</summary>
    public string WaitsFor => columns.FirstOrDefault(column => column.State.Lacks.Length > 0) is { } column
        ? $"{column.Mode.Title}: {column.State.Lacks}"
        : "All clusters have a leader and are warming up";

    /// <summary>Completes when the counters have started.</summary>
    /// <exception cref="TaskDispatch.Cluster.DispatchClusterException">
    /// A member exited, or a cluster still lacks a leader or a member after two minutes.
    /// </exception>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        _sinceStart.Start();
        var led = 0;
        await Task.WhenAll(columns.Select(async column =>
        {
            await column.StartAsync(StartPatience, cancellationToken);
            column.StartWork();
            say(
                $"{Interlocked.Increment(ref led)} of {columns.Count} clusters ready after {_sinceStart.Elapsed.TotalSeconds:F0} s: " +
                $"{column.Mode.Title.ToLowerInvariant()}");
        }));

        await BeginAsync(cancellationToken);
    }

    /// <summary>Waits for running clusters to become healthy and stable again, and discards the effects of earlier faults.</summary>
    /// <exception cref="TaskDispatch.Cluster.DispatchClusterException">
    /// A member exited, or a cluster still lacks a leader or a member after two minutes.
    /// </exception>
    public async Task RunAgainAsync(CancellationToken cancellationToken)
    {
        _sinceStart.Start();
        await Task.WhenAll(columns.Select(async column =>
        {
            await column.WaitForOrderAsync(StartPatience, cancellationToken);
            column.StartWork();
            await column.StartOverAsync(cancellationToken);
        }));
        await BeginAsync(cancellationToken);
    }

    private async Task BeginAsync(CancellationToken cancellationToken)
    {
        IsCalm = await WaitForProcessorsAsync(cancellationToken) && await WaitForCalmAsync(cancellationToken);
        say(IsCalm
            ? $"All clusters are stable after {_sinceStart.Elapsed.TotalSeconds:F0} s; measurement starts"
            : "The clusters did not stabilize because this machine is busy, so the measurements may be inaccurate");
        foreach (var column in columns)
        {
            column.StartCounters();
        }

        IsOver = true;
    }

    /// <summary>Waits until the clusters are stable. Returns false on timeout.</summary>
    private async Task<bool> WaitForCalmAsync(CancellationToken cancellationToken)
    {
        var waiting = Stopwatch.StartNew();
        using var timer = new PeriodicTimer(Glance);
        while (columns.Any(column =>
            column.State.CalmFor < Calm || (IsForMeasuring && column.State.IsLedByCoordinator && waiting.Elapsed < StepDownPatience)))
        {
            if (waiting.Elapsed > CalmPatience)
            {
                return false;
            }

            await timer.WaitForNextTickAsync(cancellationToken);
        }

        return true;
    }

    /// <summary>Waits until the members' CPU usage has dropped. Returns false on timeout.</summary>
    private async Task<bool> WaitForProcessorsAsync(CancellationToken cancellationToken)
    {
        var waiting = Stopwatch.StartNew();
        using var timer = new PeriodicTimer(ShareInterval);
        for (var before = Used(); await timer.WaitForNextTickAsync(cancellationToken) && waiting.Elapsed <= CalmPatience;)
        {
            var now = Used();
            if ((now.Processors - before.Processors) / (now.At - before.At) < CalmShare * Environment.ProcessorCount)
            {
                return true;
            }

            before = now;
        }

        return false;

        (TimeSpan Processors, TimeSpan At) Used() =>
            (TimeSpan.FromTicks(columns.Sum(column => column.ProcessorTime.Ticks)), waiting.Elapsed);
    }
}
