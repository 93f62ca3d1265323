using System.Collections.Concurrent;
using System.Diagnostics.Metrics;

namespace Failover.TestSupport;

/// <summary>Records where this process looks up <c>localhost</c>, by means of .NET's DNS metric. Only for tests that run alone.</summary>
internal sealed class LookupRecorder : IDisposable
{
    private readonly MeterListener _listener = new();
    private readonly ConcurrentQueue<bool> _usedThreadPool = new();

    public LookupRecorder()
    {
        _listener.InstrumentPublished = (instrument, listener) =>
        {
            if (instrument.Name == "dns.lookup.duration")
            {
                listener.EnableMeasurementEvents(instrument);
            }
        };
        _listener.SetMeasurementEventCallback<double>((_, _, tags, _) =>
        {
            if (tags.ToArray().Any(tag => tag is { Key: "dns.question.name", Value: "localhost" }))
            {
                _usedThreadPool.Enqueue(Thread.CurrentThread.IsThreadPoolThread);
            }
        });
        _listener.Start();
    }

    /// <summary>For each lookup, whether it ended on a pool thread.</summary>
    public IReadOnlyCollection<bool> UsedThreadPool => _usedThreadPool;

    public void Dispose() => _listener.Dispose();
}
