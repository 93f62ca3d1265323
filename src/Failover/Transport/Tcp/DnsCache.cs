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
    public static readonly TimeSpan Fresh = TimeSpan.FromSeconds(1);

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
        Task<Answer> asking;
        IPAddress[]? known;
        lock (entry)
        {
            // Failures are cached as well, because Raft retries a connection many times per second.
            if (entry.Asking.IsCompleted && (entry.AskedAt is not { } askedAt || timeProvider.GetElapsedTime(askedAt) >= Fresh))
            {
                entry.AskedAt = timeProvider.GetTimestamp();
                entry.Asking = Task.Run(() => AskAsync(name, entry), CancellationToken.None);
            }

            (asking, known) = (entry.Asking, entry.Known);
        }

        var addresses = known ?? (await asking.WaitAsync(cancellationToken).ConfigureAwait(false)).GetOrThrow();
        lock (entry)
        {
            var right = addresses.Where(address => address.Equals(entry.Right));
            var untried = addresses.Where(address => !address.Equals(entry.Right) && !entry.Wrong.Contains(address));
            var wrong = addresses.Where(address => !address.Equals(entry.Right) && entry.Wrong.Contains(address));
            return [.. new[] { right, untried, wrong }.SelectMany(group => group.Chunk(GroupSize))
                .Select(group => group.Select(address => new IPEndPoint(address, name.Port)).ToArray())];
        }
    }

    /// <summary>Records whether the expected member responded at an address. Addresses where it did not are tried last next time.</summary>
    public void Learn(DnsEndPoint name, IPAddress address, bool isRight)
    {
        if (!_entries.TryGetValue(name, out var entry))
        {
            return;
        }

        lock (entry)
        {
            if (isRight)
            {
                entry.Right = address;
                entry.Wrong.Clear();
                return;
            }

            entry.Right = address.Equals(entry.Right) ? null : entry.Right;
            entry.Wrong.Add(address);
            if (entry.Known is { } known && known.All(entry.Wrong.Contains))
            {
                entry.Wrong.Clear(); // Every address has failed, so start over.
            }
        }
    }

    private async Task<Answer> AskAsync(DnsEndPoint name, Entry entry)
    {
        try
        {
            var addresses = await lookUp(name).ConfigureAwait(false);
            lock (entry)
            {
                entry.Known = addresses.Length > 0 ? addresses : entry.Known;
            }

            return new Answer(addresses, null);
        }
        catch (Exception error)
        {
            // Return the error instead of throwing, because the task may no longer be awaited.
            return new Answer([], error as SocketException ?? new SocketException((int)SocketError.HostNotFound));
        }
    }

    private readonly record struct Answer(IPAddress[] Addresses, SocketException? Error)
    {
        public IPAddress[] GetOrThrow() => Error is null ? Addresses : throw new SocketException((int)Error.SocketErrorCode);
    }

    private sealed class Entry
    {
        /// <summary>The last successful lookup result.</summary>
        public IPAddress[]? Known { get; set; }

        public Task<Answer> Asking { get; set; } = Task.FromResult(default(Answer));

        public long? AskedAt { get; set; }

        /// <summary>The address at which the member last responded.</summary>
        public IPAddress? Right { get; set; }

        /// <summary>The addresses that have failed since then.</summary>
        public HashSet<IPAddress> Wrong { get; } = [];
    }
}
