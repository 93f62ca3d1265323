using Failover.Testing;
using Failover.Transport;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.TestSupport;

/// <summary>A <see cref="TestCluster"/> of three members over loopback TCP, whose traffic is recorded.</summary>
internal sealed class TappedCluster : IAsyncDisposable
{
    private readonly SortedDictionary<string, ReservedPort> _ports = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, RecordingForwarder> _taps = new(StringComparer.Ordinal);

    /// <param name="configure">Adds elections and services to each member.</param>
    /// <param name="options">More settings of each member; null for the defaults.</param>
    public TappedCluster(Action<IFailoverBuilder> configure, Action<FailoverOptions>? options = null)
    {
        Members = new TestCluster(
            3,
            failover =>
            {
                failover.Services.AddSingleton<IClusterNetwork>(new TcpClusterNetwork(TimeProvider.System));
                configure(failover);
            },
            member =>
            {
                member.ListenAddress = $"127.0.0.1:{PortOf(member.Member!)}";
                foreach (var (name, tap) in _taps)
                {
                    member.Members[name] = tap.Address.ToString()!;
                }

                options?.Invoke(member);
            });
        foreach (var name in Members.Names)
        {
            _ports[name] = new ReservedPort();
            _taps[name] = new RecordingForwarder(_ports[name].Number);
        }
    }

    public TestCluster Members { get; }

    /// <summary>The recorded connections between the members.</summary>
    public IEnumerable<RecordedConnection> Connections => _taps.Values.SelectMany(tap => tap.Connections);

    /// <summary>The port on which a member listens, bypassing the recorder.</summary>
    public int PortOf(string member) => _ports[member].Number;

    public async ValueTask DisposeAsync()
    {
        await Members.DisposeAsync();
        foreach (var tap in _taps.Values)
        {
            await tap.DisposeAsync();
        }

        foreach (var port in _ports.Values)
        {
            port.Dispose();
        }
    }
}
