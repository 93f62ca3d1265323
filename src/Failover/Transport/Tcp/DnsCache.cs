using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace Failover.Transport;

/// <summary>Caches the IP addresses of host names. Thread-safe.</summary>
/// <remarks>
/// A connection attempt may have only about 50 ms, and DNS can take longer. Lookups therefore run in the background, and the last
/// successful result is used until a newer one arrives. It may be stale, so it serves only to find members, which then identify themselves,
/// and never to prove that a process has exited.
/// </remarks>
internal sealed class DnsCache(Func<DnsEndPoint, Task<IPAddress[]>> lookUp, TimeProvider timeProvider)
{
    /// <summary>How long a lookup result is used before it is refreshed.</summary>
    public static readonly TimeSpan TimeToLive = TimeSpan.FromSeconds(1);

    /// <summary>The number of addresses that are tried concurrently.</summary>
    private const int GroupSize = 8;

    private readonly ConcurrentDictionary<DnsEndPoint, Entry> _entries = new();

    /// <summary>
    /// Returns the addresses in connection order, in groups to be tried concurrently. All addresses are included, so that the caller can
    /// determine whether every one of them refuses the connection.
    /// </summary>
    /// <exception cref="System.Net.Sockets.SocketException">The name has never been resolved successfully.</exception>
    public async ValueTask<IEnumerable<IPEndPoint[]>> FindAsync(DnsEndPoint name, CancellationToken cancellationToken)
    {
        var entry = _entries.GetOrAdd(name, _ => new Entry());
        Task<LookupResult> pending;
        IPAddress[]? known;
        lock (entry)
        {
            StartLookupIfDue(name, entry);
            (pending, known) = (entry.Lookup, entry.Known);
        }

        var addresses = known ?? (await pending.WaitAsync(cancellationToken).ConfigureAwait(false)).GetOrThrow();
        lock (entry)
        {
            var lastGood = addresses.Where(address => address.Equals(entry.LastGood));
            var untried = addresses.Where(address => !address.Equals(entry.LastGood) && !entry.Failed.Contains(address));
            var failed = addresses.Where(address => !address.Equals(entry.LastGood) && entry.Failed.Contains(address));
            return [.. new[] { lastGood, untried, failed }.SelectMany(group => group.Chunk(GroupSize))
                .Select(group => group.Select(address => new IPEndPoint(address, name.Port)).ToArray())];
        }
    }

    /// <summary>Looks up a name for later use, and completes when that lookup has ended. A failure keeps the previous result.</summary>
    public Task RefreshAsync(DnsEndPoint name)
    {
        var entry = _entries.GetOrAdd(name, _ => new Entry());
        lock (entry)
        {
            StartLookupIfDue(name, entry);
            return entry.Lookup;
        }
    }

    /// <summary>Records whether the expected member responded at an address. Addresses where it did not are tried last next time.</summary>
    public void RecordResult(DnsEndPoint name, IPAddress address, bool isExpectedPeer)
    {
        if (!_entries.TryGetValue(name, out var entry))
        {
            return;
        }

        lock (entry)
        {
            if (isExpectedPeer)
            {
                entry.LastGood = address;
                entry.Failed.Clear();
                return;
            }

            entry.LastGood = address.Equals(entry.LastGood) ? null : entry.LastGood;
            entry.Failed.Add(address);
            if (entry.Known is { } known && known.All(entry.Failed.Contains))
            {
                entry.Failed.Clear(); // Every address has failed, so start over.
            }
        }
    }

    /// <summary>The caller holds the entry's lock.</summary>
    private void StartLookupIfDue(DnsEndPoint name, Entry entry)
    {
        // Failures are cached as well, because Raft retries a connection many times per second.
        if (entry.Lookup.IsCompleted && (entry.StartedAt is not { } startedAt || timeProvider.GetElapsedTime(startedAt) >= TimeToLive))
        {
            entry.StartedAt = timeProvider.GetTimestamp();
            entry.Lookup = Task.Run(() => LookUpAsync(name, entry), CancellationToken.None);
        }
    }

    private async Task<LookupResult> LookUpAsync(DnsEndPoint name, Entry entry)
    {
        try
        {
            var addresses = await lookUp(name).ConfigureAwait(false);
            lock (entry)
            {
                entry.Known = addresses.Length > 0 ? addresses : entry.Known;
            }

            return new LookupResult(addresses, null);
        }
        catch (Exception error)
        {
            // Return the error instead of throwing, because the task may no longer be awaited.
            return new LookupResult([], error as SocketException ?? new SocketException((int)SocketError.HostNotFound));
        }
    }

    private readonly record struct LookupResult(IPAddress[] Addresses, SocketException? Error)
    {
        public IPAddress[] GetOrThrow() => Error is null ? Addresses : throw new SocketException((int)Error.SocketErrorCode);
    }

    private sealed class Entry
    {
        /// <summary>The last successful lookup result.</summary>
        public IPAddress[]? Known { get; set; }

        public Task<LookupResult> Lookup { get; set; } = Task.FromResult(default(LookupResult));

        public long? StartedAt { get; set; }

        /// <summary>The address at which the member last responded.</summary>
        public IPAddress? LastGood { get; set; }

        /// <summary>The addresses that have failed since then.</summary>
        public HashSet<IPAddress> Failed { get; } = [];
    }
}
