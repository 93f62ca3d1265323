using System.Net;
using System.Net.Sockets;
using Failover.Transport;

namespace Failover.Testing;

/// <summary>An in-process network between members, with faults that a test can inject and remove.</summary>
/// <remarks>
/// <para>
/// Like TCP, a connection delivers bytes in order or breaks. Bytes sent over a cut link are held back and delivered when it heals, as if
/// retransmitted. Until then the connection is half-open, and neither end detects the fault.
/// </para>
/// <para>A fault is in effect when its method returns. Thread-safe.</para>
/// </remarks>
public sealed class InMemoryNetwork
{
    /// <summary>The first ephemeral port. Allocation wraps around to it after the last port.</summary>
    private const int FirstPort = 40_000;

    private readonly NetworkFaults _faults = new();
    private readonly Dictionary<EndPoint, string> _owners = [];
    private readonly Dictionary<string, EndPoint> _addresses = [];
    private readonly Dictionary<EndPoint, MemoryListener> _listeners = [];
    private readonly HashSet<MemoryConnection> _connections = [];
    private readonly HashSet<MemoryHost> _hosts = [];
    private TaskCompletionSource _changed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int _lastPort = FirstPort;

    /// <param name="timeProvider">The clock used to simulate latency and bandwidth. Default: the system clock.</param>
    public InMemoryNetwork(TimeProvider? timeProvider = null) => TimeProvider = timeProvider ?? TimeProvider.System;

    internal TimeProvider TimeProvider { get; }

    internal Lock Lock { get; } = new();

    /// <summary>The number of open connection ends. Each connection has two.</summary>
    public int OpenConnections
    {
        get
        {
            lock (Lock)
            {
                return _connections.Count;
            }
        }
    }

    /// <summary>Returns a member's address in this network, which is a stable loopback address.</summary>
    public EndPoint AddressOf(string member)
    {
        ArgumentException.ThrowIfNullOrEmpty(member);
        lock (Lock)
        {
            if (!_addresses.TryGetValue(member, out var address))
            {
                address = new IPEndPoint(new IPAddress([127, 77, 0, (byte)(_addresses.Count + 1)]), 7400);
                _addresses.Add(member, address);
                _owners.Add(address, member);
            }

            return address;
        }
    }

    /// <summary>Blocks traffic between two members in both directions.</summary>
    public void Partition(string one, string other)
    {
        Cut(one, other);
        Cut(other, one);
    }

    /// <summary>Blocks traffic from one member to another. The opposite direction is unaffected.</summary>
    public void Cut(string from, string to) => Change(faults => faults.Cuts.Add((from, to)));

    /// <summary>Blocks all traffic to and from a member, as if its host had lost power or network. Connection attempts hang.</summary>
    public void BlackHole(string member) => Change(faults => faults.BlackHoles.Add(member));

    /// <summary>
    /// Freezes a member's traffic, as SIGSTOP does. Connections to it succeed, but it does not respond until it is resumed.
    /// </summary>
    /// <remarks>The member's code keeps running. Also freeze its clock if the test depends on that.</remarks>
    public void Pause(string member) => Change(faults => faults.Paused.Add(member));

    /// <summary>Ends a pause and delivers the bytes that were held back.</summary>
    public void Resume(string member) => Change(faults => faults.Paused.Remove(member));

    /// <summary>Restores the cut links between two members, in both directions.</summary>
    public void Heal(string one, string other) => Change(faults =>
    {
        faults.Cuts.Remove((one, other));
        faults.Cuts.Remove((other, one));
    });

    /// <summary>Removes all cuts and black holes. Pauses, latency and bandwidth limits remain in effect.</summary>
    public void Heal() => Change(faults =>
    {
        faults.Cuts.Clear();
        faults.BlackHoles.Clear();
    });

    /// <summary>Sets the latency from one member to another for subsequent traffic. Default: zero.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The latency is negative.</exception>
    public void SetLatency(string from, string to, TimeSpan latency)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(latency, TimeSpan.Zero);
        Change(faults => faults.Link(from, to).Latency = latency);
    }

    /// <summary>
    /// Sets the bandwidth from one member to another, in bytes per second, for subsequent traffic. Default: null (unlimited).
    /// </summary>
    /// <exception cref="ArgumentOutOfRangeException">The rate is not positive.</exception>
    public void SetBandwidth(string from, string to, long? bytesPerSecond)
    {
        if (bytesPerSecond is { } rate)
        {
            ArgumentOutOfRangeException.ThrowIfNegativeOrZero(rate, nameof(bytesPerSecond));
        }

        Change(faults => faults.Link(from, to).BytesPerSecond = bytesPerSecond);
    }

    /// <summary>
    /// Simulates the network effects of killing a member's process: its connections are reset, its listener closes, and new connections are
    /// refused. The crashed instance can no longer connect or listen, but a restarted one can.
    /// </summary>
    public void Crash(string member)
    {
        MemoryListener[] listeners;
        MemoryConnection[] connections;
        lock (Lock)
        {
            foreach (var host in _hosts.Where(host => host.Member == member))
            {
                host.IsDead = true;
            }

            _hosts.RemoveWhere(host => host.IsDead);
            listeners = [.. _listeners.Values.Where(listener => listener.Host.Member == member)];
            connections = [.. _connections.Where(connection => connection.Member == member)];
        }

        foreach (var listener in listeners)
        {
            listener.Kill();
        }

        foreach (var connection in connections)
        {
            connection.Abort();
        }

        Resume(member);
    }

    /// <summary>Makes a member's listener fail. Existing connections stay open, and new ones are not refused.</summary>
    public void FailListener(string member)
    {
        lock (Lock)
        {
            foreach (var listener in _listeners.Values.Where(listener => listener.Host.Member == member))
            {
                listener.Fail(new SocketException((int)SocketError.NetworkDown));
            }
        }
    }

    /// <summary>Creates the network interface for one instance of a member. It stops working after <see cref="Crash"/>.</summary>
    internal IClusterNetwork For(string member)
    {
        AddressOf(member);
        var host = new MemoryHost(this, member);
        lock (Lock)
        {
            _hosts.Add(host);
        }

        return host;
    }

    /// <summary>Whether bytes can currently be delivered. The caller must hold the lock.</summary>
    internal bool CanPass(string from, string to) => _faults.CanPass(from, to);

    internal bool IsPaused(string member)
    {
        lock (Lock)
        {
            return _faults.Paused.Contains(member);
        }
    }

    /// <summary>Completes the next time a fault is added or removed.</summary>
    internal Task WhenChanged()
    {
        lock (Lock)
        {
            return _changed.Task;
        }
    }

    /// <summary>Returns the arrival timestamp of bytes that are sent now.</summary>
    internal long Schedule(string from, string to, int bytes)
    {
        lock (Lock)
        {
            return _faults.Link(from, to).Schedule(bytes, TimeProvider);
        }
    }

    internal async Task WaitUntilAsync(long timestamp, CancellationToken cancellationToken)
    {
        var wait = TimeProvider.GetElapsedTime(TimeProvider.GetTimestamp(), timestamp);
        if (wait > TimeSpan.Zero)
        {
            await Task.Delay(wait, TimeProvider, cancellationToken).ConfigureAwait(false);
        }
    }

    /// <exception cref="SocketException">The address is in use, or the member is dead.</exception>
    internal MemoryListener Listen(MemoryHost host, EndPoint address)
    {
        lock (Lock)
        {
            host.ThrowIfDead();
            if (_listeners.ContainsKey(address))
            {
                throw new SocketException((int)SocketError.AddressAlreadyInUse);
            }

            var listener = new MemoryListener(this, host, address);
            _listeners.Add(address, listener);
            _owners[address] = host.Member;
            return listener;
        }
    }

    internal void Remove(MemoryListener listener)
    {
        lock (Lock)
        {
            _listeners.Remove(listener.EndPoint);
        }
    }

    internal void Remove(MemoryConnection connection)
    {
        lock (Lock)
        {
            _connections.Remove(connection);
        }
    }

    /// <summary>Returns the current or last owner of an address, or null if it was never used.</summary>
    internal string? OwnerOf(EndPoint address)
    {
        lock (Lock)
        {
            return _owners.GetValueOrDefault(address);
        }
    }

    /// <summary>Connects, or returns null if a fault blocks the attempt until the network changes.</summary>
    /// <exception cref="SocketException">The address has no listener, or the connecting member is dead.</exception>
    internal MemoryConnection? TryConnect(MemoryHost host, EndPoint address)
    {
        lock (Lock)
        {
            host.ThrowIfDead();
            var owner = _owners.GetValueOrDefault(address);
            if (owner is not null && !_faults.CanConnect(host.Member, owner))
            {
                return null;
            }

            if (!_listeners.TryGetValue(address, out var listener))
            {
                throw new SocketException((int)SocketError.ConnectionRefused);
            }

            _lastPort = _lastPort < IPEndPoint.MaxPort ? _lastPort + 1 : FirstPort;
            var local = new IPEndPoint(((IPEndPoint)_addresses[host.Member]).Address, _lastPort);
            var outbound = new MemoryConnection(this, host, local, address);
            var accepted = new MemoryConnection(this, listener.Host, address, local);
            _connections.Add(outbound);
            _connections.Add(accepted);
            MemoryConnection.Join(outbound, accepted);
            listener.Offer(accepted);
            return outbound;
        }
    }

    private void Change(Action<NetworkFaults> change)
    {
        TaskCompletionSource changed;
        lock (Lock)
        {
            change(_faults);
            changed = _changed;
            _changed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        }

        changed.SetResult();
    }
}
