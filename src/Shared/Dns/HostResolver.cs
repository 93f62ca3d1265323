using System.Net;

namespace Failover.Shared;

/// <summary>
/// Resolves host names on dedicated threads. On Unix, .NET's asynchronous lookup blocks a pool thread for as long as DNS does not respond.
/// Thread-safe.
/// </summary>
/// <remarks>
/// A lookup cannot be cancelled, so callers share the pending one for a name, and retries add no threads. The threads are background
/// threads, which do not delay the exit of the process.
/// </remarks>
/// <param name="resolve">The blocking lookup.</param>
internal sealed class HostResolver(Func<DnsEndPoint, IPAddress[]> resolve)
{
    /// <summary>Far more than the voters of a cluster, so that names which hang do not delay the others. Further names wait.</summary>
    public const int MaxLookups = 64;

    private readonly DedicatedThreads _threads = new("Failover DNS") { IsEager = true };
    private readonly Lock _lock = new();

    /// <summary>The lookups that are running or waiting. At most <see cref="MaxLookups"/> of them are running.</summary>
    private readonly Dictionary<DnsEndPoint, Task<IPAddress[]>> _pending = [];

    private readonly Queue<Action> _waiting = [];

    /// <summary>Uses the operating system's resolver.</summary>
    public static HostResolver Default { get; } = new(name => Dns.GetHostAddresses(name.Host, name.AddressFamily));

    /// <summary>Returns the addresses of a host. An IP address needs no lookup, and is returned at once.</summary>
    /// <exception cref="System.Net.Sockets.SocketException">The name could not be resolved.</exception>
    /// <exception cref="ArgumentException">The host is <c>0.0.0.0</c> or <c>::</c>, which would connect to this machine.</exception>
    public Task<IPAddress[]> LookUpAsync(DnsEndPoint endpoint)
    {
        if (IPAddress.TryParse(endpoint.Host, out _))
        {
            // This does not block for an IP address, and applies the same checks as .NET's own connections.
            return Task.FromResult(Dns.GetHostAddresses(endpoint.Host, endpoint.AddressFamily));
        }

        var name = new DnsEndPoint(endpoint.Host, port: 0, endpoint.AddressFamily);
        lock (_lock)
        {
            if (_pending.TryGetValue(name, out var pending))
            {
                return pending;
            }

            var result = new TaskCompletionSource<IPAddress[]>(TaskCreationOptions.RunContinuationsAsynchronously);
            _pending.Add(name, result.Task);
            _waiting.Enqueue(() => Run(name, result));
            StartNext();
            return result.Task;
        }
    }

    /// <summary>The caller holds the lock.</summary>
    private void StartNext()
    {
        var running = _pending.Count - _waiting.Count;
        if (running < MaxLookups && _waiting.TryDequeue(out var lookup))
        {
            _threads.Post(lookup);
        }
    }

    private void Run(DnsEndPoint name, TaskCompletionSource<IPAddress[]> result)
    {
        try
        {
            result.SetResult(Resolve(name));
        }
        catch (Exception error)
        {
            result.SetException(error);
        }
    }

    /// <summary>Ends the lookup before its callers continue, so that their next call starts a new one.</summary>
    private IPAddress[] Resolve(DnsEndPoint name)
    {
        try
        {
            return resolve(name);
        }
        finally
        {
            lock (_lock)
            {
                _pending.Remove(name);
                StartNext();
            }
        }
    }
}
