using System.Collections.Concurrent;

namespace Failover.IntegrationTests.HostFaults;

/// <summary>Records the runs of one election's service on all members. Thread-safe.</summary>
internal sealed class ServiceJournal
{
    private readonly ConcurrentQueue<Leadership> _started = [];
    private readonly ConcurrentQueue<Leadership> _working = [];
    private readonly ConcurrentQueue<string> _overlaps = [];
    private volatile Leadership? _crashed;

    /// <summary>The services that started before the token of an earlier term was cancelled.</summary>
    public IEnumerable<string> Overlaps => _overlaps;

    /// <summary>The leadership that is held, if its service has begun its work.</summary>
    public Leadership? Working => _working.LastOrDefault(leadership => leadership.IsHeld);

    /// <summary>Treats the leadership's process as ended.</summary>
    public void OnCrash(Leadership leadership) => _crashed = leadership;

    public void OnStarted(Leadership leadership)
    {
        foreach (var earlier in _started)
        {
            if (earlier.Term < leadership.Term && earlier != _crashed && !earlier.Token.IsCancellationRequested)
            {
                _overlaps.Enqueue($"term {leadership.Term} started before the token of term {earlier.Term} was cancelled");
            }
        }

        _started.Enqueue(leadership);
    }

    public void OnWorking(Leadership leadership) => _working.Enqueue(leadership);
}
