using System.Diagnostics.Metrics;

namespace Failover.Diagnostics;

/// <summary>A meter that discards the exceptions of the application's metric listeners, which run on the calling thread.</summary>
#pragma warning disable CA1031 // A listener may throw anything, which must cost only the metric.
internal sealed class GuardedMeter(Meter meter) : IDisposable
{
    public Recorder<T> CreateCounter<T>(string name, string unit, string description)
        where T : struct => new(TryPublish(() => meter.CreateCounter<T>(name, unit, description)));

    public Recorder<T> CreateUpDownCounter<T>(string name, string unit, string description)
        where T : struct => new(TryPublish(() => meter.CreateUpDownCounter<T>(name, unit, description)));

    public Recorder<T> CreateGauge<T>(string name, string unit, string description)
        where T : struct => new(TryPublish(() => meter.CreateGauge<T>(name, unit, description)));

    public Recorder<T> CreateHistogram<T>(string name, string unit, string description, InstrumentAdvice<T> advice)
        where T : struct => new(TryPublish(() => meter.CreateHistogram(name, unit, description, advice: advice)));

    public void CreateObservableGauge<T>(string name, Func<IEnumerable<Measurement<T>>> observe, string unit, string description)
        where T : struct => TryPublish(() => meter.CreateObservableGauge(name, observe, unit, description));

    public void Dispose()
    {
        try
        {
            meter.Dispose();
        }
        catch (Exception)
        {
            // A listener threw when it was notified that the measurements are complete.
        }
    }

    private static Instrument? TryPublish(Func<Instrument> create)
    {
        try
        {
            return create();
        }
        catch (Exception)
        {
            return null;
        }
    }

    /// <summary>Records the measurements of one instrument, or nothing if it could not be published.</summary>
    public sealed class Recorder<T>(Instrument? instrument)
        where T : struct
    {
        /// <summary>Whether a listener receives the measurements.</summary>
        public bool IsEnabled => instrument is { Enabled: true };

        /// <summary>Records the change of a counter, or the value of a gauge or a histogram.</summary>
        public void Record(T value, params ReadOnlySpan<KeyValuePair<string, object?>> tags)
        {
            try
            {
                switch (instrument)
                {
                    case Counter<T> counter:
                        counter.Add(value, tags);
                        break;
                    case UpDownCounter<T> counter:
                        counter.Add(value, tags);
                        break;
                    case Gauge<T> gauge:
                        gauge.Record(value, tags);
                        break;
                    case Histogram<T> histogram:
                        histogram.Record(value, tags);
                        break;
                }
            }
            catch (Exception)
            {
                // Only this measurement is lost.
            }
        }
    }
}
#pragma warning restore CA1031
