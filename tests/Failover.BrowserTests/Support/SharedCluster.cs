namespace Failover.BrowserTests.Support;

/// <summary>
/// A cluster that the tests of a collection use in sequence. Each test starts with all members running and a leader, but the history is
/// not reset.
/// </summary>
public abstract class SharedCluster : IAsyncDisposable
{
    private readonly Cluster _cluster;
    private bool _isStarted;

    private protected SharedCluster(params string[] settings) => _cluster = new Cluster(settings);

    /// <summary>Returns the cluster after undoing the faults of the previous test.</summary>
    internal async Task<Cluster> ReadyAsync()
    {
        await (_isStarted ? _cluster.RestoreAsync() : _cluster.StartAsync());
        _isStarted = true;
        return _cluster;
    }

    public ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        return _cluster.DisposeAsync();
    }
}
