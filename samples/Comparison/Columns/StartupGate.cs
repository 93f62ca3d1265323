using System.Diagnostics;

namespace Comparison.Columns;

/// <summary>
/// Starts the clusters and their workload, and starts the counters once all are stable. JIT compilation in up to nine new processes can
/// overload a small machine enough to disconnect members before any fault is injected.
/// </summary>
internal sealed class StartupGate(IReadOnlyList<Column> columns, Action<string> report)
{
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(120);

    /// <summary>How long a cluster must stay unchanged under load to count as stable.</summary>
    private static readonly TimeSpan StablePeriod = TimeSpan.FromSeconds(4);

    /// <summary>The fraction of all CPUs below which the members are assumed to have JIT-compiled their hot paths.</summary>
    private const double MaxCpuShare = 0.6;

    private static readonly TimeSpan StabilizationTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan StepDownTimeout = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan CpuSampleInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    private readonly Stopwatch _sinceStart = new();

    /// <summary>
    /// Whether to also wait until no leader is the coordinator. Such a leader takes longer to fail over, which would skew comparisons.
    /// </summary>
    public bool IsForMeasuring { get; init; }

    /// <summary>Whether the clusters became stable before the counters started.</summary>
    public bool IsStable { get; private set; }

    /// <summary>Whether the counters have started.</summary>
    public bool IsOver { get; private set; }

    /// <summary>Describes what startup is still waiting for.</summary>
    public string WaitsFor => columns.FirstOrDefault(column => column.State.Problem.Length > 0) is { } column
        ? $"{column.Mode.Title}: {column.State.Problem}"
        : "All clusters have a leader and are warming up";

    /// <summary>Completes when the counters have started.</summary>
    /// <exception cref="TaskDispatch.Cluster.DispatchClusterException">
    /// A member exited, or a cluster still lacks a leader or a member after two minutes.
    /// </exception>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        _sinceStart.Start();
        var ready = 0;
        await Task.WhenAll(columns.Select(async column =>
        {
            await column.StartAsync(StartTimeout, cancellationToken);
            column.StartWork();
            report(
                $"{Interlocked.Increment(ref ready)} of {columns.Count} clusters ready after {_sinceStart.Elapsed.TotalSeconds:F0} s: " +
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
            await column.WaitUntilHealthyAsync(StartTimeout, cancellationToken);
            column.StartWork();
            await column.StartOverAsync(cancellationToken);
        }));
        await BeginAsync(cancellationToken);
    }

    private async Task BeginAsync(CancellationToken cancellationToken)
    {
        IsStable = await WaitForIdleCpuAsync(cancellationToken) && await WaitUntilStableAsync(cancellationToken);
        report(IsStable
            ? $"All clusters are stable after {_sinceStart.Elapsed.TotalSeconds:F0} s; measurement starts"
            : "The clusters did not stabilize because this machine is busy, so the measurements may be inaccurate");
        foreach (var column in columns)
        {
            column.StartCounters();
        }

        IsOver = true;
    }

    /// <summary>Waits until the clusters are stable. Returns false on timeout.</summary>
    private async Task<bool> WaitUntilStableAsync(CancellationToken cancellationToken)
    {
        var waiting = Stopwatch.StartNew();
        using var timer = new PeriodicTimer(PollInterval);
        while (columns.Any(column =>
            column.State.StableFor < StablePeriod
                || (IsForMeasuring && column.State.IsLedByCoordinator && waiting.Elapsed < StepDownTimeout)))
        {
            if (waiting.Elapsed > StabilizationTimeout)
            {
                return false;
            }

            await timer.WaitForNextTickAsync(cancellationToken);
        }

        return true;
    }

    /// <summary>Waits until the members' CPU usage has dropped. Returns false on timeout.</summary>
    private async Task<bool> WaitForIdleCpuAsync(CancellationToken cancellationToken)
    {
        var waiting = Stopwatch.StartNew();
        using var timer = new PeriodicTimer(CpuSampleInterval);
        for (var before = Used(); await timer.WaitForNextTickAsync(cancellationToken) && waiting.Elapsed <= StabilizationTimeout;)
        {
            var now = Used();
            if ((now.Cpu - before.Cpu) / (now.At - before.At) < MaxCpuShare * Environment.ProcessorCount)
            {
                return true;
            }

            before = now;
        }

        return false;

        (TimeSpan Cpu, TimeSpan At) Used() =>
            (TimeSpan.FromTicks(columns.Sum(column => column.ProcessorTime.Ticks)), waiting.Elapsed);
    }
}
