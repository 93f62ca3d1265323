using System.Net;
using System.Net.Sockets;
using System.Text;

namespace Failover.Cli.Tests.Running;

/// <summary>Forwards connections to a voter, and can hold back all traffic of one member, as a network partition does.</summary>
internal sealed class PartitionProxy : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _ending = new();
    private volatile string? _partitioned;

    public PartitionProxy(int target)
    {
        _listener.Start();
        _ = AcceptAsync(target, _ending.Token);
    }

    public string Address => _listener.LocalEndpoint.ToString()!;

    /// <summary>Partitions the member whose handshakes contain this name. Null heals the partition.</summary>
    public void Partition(string? member) => _partitioned = member;

    public void Dispose()
    {
        _ending.Cancel();
        _listener.Dispose();
        _ending.Dispose();
    }

    private async Task AcceptAsync(int target, CancellationToken ending)
    {
        while (true)
        {
            _ = ForwardAsync(await _listener.AcceptSocketAsync(ending), target, ending);
        }
    }

    private async Task ForwardAsync(Socket accepted, int target, CancellationToken ending)
    {
        using var member = accepted;
        using var voter = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        member.NoDelay = true;
        await voter.ConnectAsync(IPAddress.Loopback, target, ending);
        string? handshake = null;
        await Task.WhenAny(PumpAsync(member, voter), PumpAsync(voter, member));

        async Task PumpAsync(Socket from, Socket to)
        {
            var buffer = new byte[16 * 1024];
            while (await from.ReceiveAsync(buffer, ending) is > 0 and var count)
            {
                handshake ??= Encoding.Latin1.GetString(buffer, 0, count);
                while (_partitioned is { } name && handshake.Contains(name, StringComparison.Ordinal))
                {
                    await Task.Delay(TimeSpan.FromMilliseconds(10), TimeProvider.System, ending);
                }

                await to.SendAsync(buffer.AsMemory(0, count), ending);
            }
        }
    }
}
