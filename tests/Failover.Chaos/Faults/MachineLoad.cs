namespace Failover.Chaos.Faults;

/// <summary>
/// Holds the machine at a target CPU utilization. One thread per core spins for part of each time slice, and a feedback loop adjusts
/// that part.
/// </summary>
internal sealed class MachineLoad : IAsyncDisposable
{
    private static readonly TimeSpan Slice = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(200);

    private readonly ManualResetEventSlim _stop = new();
    private readonly double _wanted;
    private readonly CpuTime _began = CpuTime.Now();
    private readonly Thread[] _workers;
    private readonly Task _steering;
    private double _part;

    /// <summary>The target utilization is between 0 and 1.</summary>
    public MachineLoad(double wanted)
    {
        _wanted = wanted;

        // Other processes probably use some CPU already. The feedback loop corrects this estimate.
        _part = wanted / 2;
        _workers = [.. Enumerable.Range(0, Environment.ProcessorCount).Select(_ => new Thread(Work) { IsBackground = true })];
        Array.ForEach(_workers, worker => worker.Start());
        _steering = SteerAsync();
    }

    /// <summary>The CPU utilization since the start.</summary>
    public double Share => CpuTime.Now().ShareSince(_began);

    public async ValueTask DisposeAsync()
    {
        _stop.Set();
        await _steering;
        Array.ForEach(_workers, worker => worker.Join());
        _stop.Dispose();
    }

    private async Task SteerAsync()
    {
        const double Correction = 0.5;
        using var timer = new PeriodicTimer(Interval);
        for (var last = CpuTime.Now(); !_stop.IsSet && await timer.WaitForNextTickAsync();)
        {
            var now = CpuTime.Now();
            Volatile.Write(ref _part, Math.Clamp(_part + ((_wanted - now.ShareSince(last)) * Correction), 0, 1));
            last = now;
        }
    }

    private void Work()
    {
        while (!_stop.IsSet)
        {
            var busy = Slice * Volatile.Read(ref _part);
            for (var began = TimeProvider.System.GetTimestamp(); TimeProvider.System.GetElapsedTime(began) < busy;)
            {
                Thread.SpinWait(100);
            }

            _stop.Wait(Slice - busy);
        }
    }
}
