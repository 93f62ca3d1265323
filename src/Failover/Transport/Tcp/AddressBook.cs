using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace Failover.Transport;

/// <summary>
/// Knows which IP addresses to dial for a host name. Safe to use from any thread.
/// </summary>
/// <remarks>
/// A connection may take some 50 ms, a name server longer. So a look-up runs beside the dials, in its own time, and the last good answer
/// serves until there is a newer one. That may be out of date: it is for finding members, who then say who they are, and never for proving
/// that one has ended.
/// </remarks>
/// <param name="lookUp">Asks the system.</param>
/// <param name="timeProvider">Measures how old an answer is.</param>
internal sealed class AddressBook(Func<DnsEndPoint, Task<IPAddress[]>> lookUp, TimeProvider timeProvider)
{
    /// <summary>How long an answer is good enough not to ask again.</summary>
    public static readonly TimeSpan Fresh = TimeSpan.FromSeconds(1);

    /// <summary>How many addresses are dialled at once.</summary>
    private const int GroupSize = 8;

    private readonly ConcurrentDictionary<DnsEndPoint, Entry> _entries = new();

    /// <summary>
    /// The addresses in the order in which to dial them: those of a group at the same time. All are there, so that a name whose every
    /// address refuses is known to.
    /// </summary>
    /// <exception cref="System.Net.Sockets.SocketException">The name is not found, and never was.</exception>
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

        var addresses = known ?? (await asking.WaitAsync(cancellationToken)).GetOrThrow();
        lock (entry)
        {
            var right = addresses.Where(address => address.Equals(entry.Right));
            var untried = addresses.Where(address => !address.Equals(entry.Right) && !entry.Wrong.Contains(address));
            var wrong = addresses.Where(address => !address.Equals(entry.Right) && entry.Wrong.Contains(address));
            return [.. new[] { right, untried, wrong }.SelectMany(group => group.Chunk(GroupSize))
                .Select(group => group.Select(address => new IPEndPoint(address, name.Port)).ToArray())];
        }
    }

    /// <summary>
    /// Takes down whether the member that was looked for answered at one of the addresses. Those where it did not come last next time.
    /// </summary>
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
            var addresses = await lookUp(name);
            lock (entry)
            {
                entry.Known = addresses.Length > 0 ? addresses : entry.Known;
            }

            return new Answer(addresses, null);
        }
        catch (Exception error)
        {
            // Kept, not thrown: nobody may be waiting for it any longer.
            return new Answer([], error as SocketException ?? new SocketException((int)SocketError.HostNotFound));
        }
    }

    private readonly record struct Answer(IPAddress[] Addresses, SocketException? Error)
    {
        public IPAddress[] GetOrThrow() => Error is null ? Addresses : throw new SocketException((int)Error.SocketErrorCode);
    }

    private sealed class Entry
    {
        /// <summary>The last good answer.</summary>
        public IPAddress[]? Known { get; set; }

        public Task<Answer> Asking { get; set; } = Task.FromResult(default(Answer));

        public long? AskedAt { get; set; }

        /// <summary>Where the member answered last.</summary>
        public IPAddress? Right { get; set; }

        /// <summary>Where it did not, since then.</summary>
        public HashSet<IPAddress> Wrong { get; } = [];
    }
}
