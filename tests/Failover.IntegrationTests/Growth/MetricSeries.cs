using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using Failover.Diagnostics;

namespace Failover.IntegrationTests.Growth;

/// <summary>Collects every combination of instrument and tags that any member has reported, as an exporter would.</summary>
internal sealed class MetricSeries : IDisposable
{
    private readonly MeterListener _listener = new();
    private readonly ConcurrentDictionary<string, bool> _seen = new();

    public MetricSeries()
    {
        _listener.InstrumentPublished = (instrument, listener) =>
        {
            if (instrument.Meter.Name == FailoverMetrics.MeterName)
            {
                listener.EnableMeasurementEvents(instrument);
            }
        };
        _listener.SetMeasurementEventCallback<int>((instrument, _, tags, _) => Add(instrument, tags));
        _listener.SetMeasurementEventCallback<long>((instrument, _, tags, _) => Add(instrument, tags));
        _listener.SetMeasurementEventCallback<double>((instrument, _, tags, _) => Add(instrument, tags));
        _listener.Start();
    }

    public ICollection<string> Collect()
    {
        _listener.RecordObservableInstruments();
        return _seen.Keys;
    }

    public void Dispose() => _listener.Dispose();

    private void Add(Instrument instrument, ReadOnlySpan<KeyValuePair<string, object?>> tags) =>
        _seen.TryAdd($"{instrument.Name} {string.Join(' ', tags.ToArray())}", true);
}
