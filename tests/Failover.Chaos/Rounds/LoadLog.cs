using System.Globalization;
using TaskDispatch.Records;

namespace Failover.Chaos.Rounds;

/// <summary>Samples the machine's load over time. Reads are thread-safe.</summary>
internal sealed class LoadLog : IAsyncDisposable
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    private readonly CancellationTokenSource _stop = new();
    private readonly List<(long AtNanoseconds, double Load, int Running)> _samples = [];
    private readonly Task _running;

    public LoadLog() => _running = SampleAsync();

    /// <summary>Describes the load average, the number of runnable threads and the sampler's own delay during an interval.</summary>
    public string Describe(long fromNanoseconds, long untilNanoseconds)
    {
        lock (_samples)
        {
            var around = _samples.Where(sample => sample.AtNanoseconds >= fromNanoseconds - 2e9 && sample.AtNanoseconds <= untilNanoseconds + 1e9).ToList();
            var late = around.Zip(around.Skip(1), (one, next) => (next.AtNanoseconds - one.AtNanoseconds) / 1e6 - Interval.TotalMilliseconds).DefaultIfEmpty().Max();
            return string.Create(
                CultureInfo.InvariantCulture,
                $"a load of {around.Select(sample => sample.Load).DefaultIfEmpty().Max():F0} on {Environment.ProcessorCount} cores, up to {around.Select(sample => sample.Running).DefaultIfEmpty().Max()} threads running or ready; the sampler itself was up to {late:F0} ms late");
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _running;
        _stop.Dispose();
    }

    private async Task SampleAsync()
    {
        using var timer = new PeriodicTimer(Interval);
        try
        {
            while (await timer.WaitForNextTickAsync(_stop.Token))
            {
                var running = File.Exists("/proc/loadavg") ? (await File.ReadAllTextAsync("/proc/loadavg")).Split(' ')[3].Split('/')[0] : "0";
                lock (_samples)
                {
                    _samples.Add((BootClock.NowNanoseconds, LoadAdjustedTimeout.Load(), int.Parse(running, CultureInfo.InvariantCulture)));
                }
            }
        }
        catch (OperationCanceledException) when (_stop.IsCancellationRequested)
        {
        }
    }
}
