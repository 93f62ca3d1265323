using Failover.Testing;

namespace Samples.Tests.Poller;

/// <summary>A workload whose replicas reach a server through a proxy. An outage closes their connections and refuses new ones.</summary>
internal abstract class ProxiedWorkload : Workload
{
    private readonly ReservedPort _port = new();
    private RecordingForwarder? _proxy;
    private int _serverPort;

    public override async Task BeginOutageAsync()
    {
        await _proxy!.DisposeAsync();
        _proxy = null;
    }

    public override Task EndOutageAsync() => Task.FromResult(StartProxy(_serverPort));

    public override async ValueTask DisposeAsync()
    {
        await (_proxy?.DisposeAsync() ?? ValueTask.CompletedTask);
        _port.Dispose();
        await base.DisposeAsync();
    }

    /// <summary>Returns the port for the replicas.</summary>
    protected int StartProxy(int serverPort)
    {
        _serverPort = serverPort;
        _proxy = new RecordingForwarder(serverPort, _port.Number);
        return _port.Number;
    }
}
