using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using Failover.Configuration;
using Failover.Following;
using Failover.Shared;
using Failover.Transport;

namespace Failover.Membership;

/// <summary>
/// Chooses the voter that a non-voting member follows, and connects to it. It tries the current voters before the <c>Join</c> addresses,
/// several in parallel, and every IP address of a host name. One search at a time. Its timeouts derive from the lease, because a search
/// must end before the lease expires.
/// </summary>
internal sealed class VoterConnector(
    CurrentVoters voters,
    IClusterNetwork network,
    Func<EndPoint, CancellationToken, Task<IFrameChannel>> connect,
    TimeSpan lease,
    TimeProvider timeProvider)
{
    public static readonly TimeSpan NameRefreshInterval = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan MaxHeadStart = TimeSpan.FromMilliseconds(50);

    private readonly ConcurrentDictionary<DnsEndPoint, (Task<IReadOnlyList<EndPoint>> Lookup, long StartedAt)> _lookups = new();
    private EndPoint? _previous;
    private Task _refresh = Task.CompletedTask;
    private long? _refreshStartedAt;

    /// <summary>The limit for extending the timeouts of a connection and its requests by the thread pool's delay.</summary>
    public TimeSpan MaxPoolDelay { get; init; }

    /// <summary>What each address did in the last search, if that found no member; otherwise null.</summary>
    public string? Problem { get; private set; }

    /// <summary>How long to wait after a search that found no member.</summary>
    public TimeSpan Backoff { get; private set; }

    private TimeSpan AttemptTimeout => lease / 2;

    private TimeSpan HeadStart => lease / 40 < MaxHeadStart ? lease / 40 : MaxHeadStart;

    /// <summary>
    /// Returns the best connection, with its first response in <see cref="VoterConnection.Response"/>; null if there is none.
    /// </summary>
    /// <param name="query">The state that this member has.</param>
    /// <param name="rate">
    /// Rates a connection by its latest response, or rejects it by throwing an <see cref="IOException"/> with the reason. It is called
    /// repeatedly, from any thread.
    /// </param>
    /// <param name="cancellationToken">Ends the search.</param>
    /// <exception cref="InvalidDataException">A response is malformed.</exception>
    public async Task<VoterConnection?> ConnectAsync(
        StateQuery query, Func<VoterConnection, VoterRating> rate, CancellationToken cancellationToken)
    {
        var race = new VoterRace(HeadStart, rate, timeProvider);
        var search = new Search(query, rate, race, timeProvider.GetTimestamp());
        var connection = await race.RunAsync(ListAttempts(search), cancellationToken).ConfigureAwait(false);
        _previous = connection?.Address;
        Problem = connection is null ? string.Join(" ", search.Errors.Select(error => error.Message).Distinct().Order()) : null;

        // A rejected certificate or name stays rejected until an operator changes it.
        Backoff = !search.Errors.IsEmpty && search.Errors.All(IsRejection) ? RejectionBackoff.MaxDelay : 2 * HeadStart;
        return connection;
    }

    /// <summary>
    /// Keeps every voter's address in the DNS cache, because the fault that ends the coordinator may also take down DNS. Starts a refresh
    /// if one is due, and returns the latest refresh, which does not throw.
    /// </summary>
    public Task RefreshNamesAsync()
    {
        if (_refreshStartedAt is not { } startedAt || timeProvider.GetElapsedTime(startedAt) >= NameRefreshInterval)
        {
            _refreshStartedAt = timeProvider.GetTimestamp();
            var names = voters.Value.AllAddresses.OfType<DnsEndPoint>();
            _refresh = Task.WhenAll(names.Select(name => network.RefreshAsync(name)));
        }

        return _refresh;
    }

    private static bool IsRejection(IOException error) =>
        error.InnerException is HandshakeException { Code: not (null or ResponseCode.NotServing) };

    private IEnumerable<Func<CancellationToken, Task<VoterConnection?>>> ListAttempts(Search search)
    {
        var known = voters.Value;

        // Shuffled, so that many members do not all follow the same voter. The one that was just left has probably failed.
        var current = known.AllAddresses.Shuffle().OrderBy(address => address.Equals(_previous));
        foreach (var address in current.Concat(known.Join.Shuffle()).DistinctBy(EndPointText.Format))
        {
            yield return address is DnsEndPoint name
                ? token => TryNameAsync(search, name, network.ResolveAsync(name, useCache: true, token), isFresh: false, token)
                : token => TryAddressAsync(search, address, address, known.Join.Contains(address), token);
        }

        foreach (var name in known.Join.OfType<DnsEndPoint>())
        {
            yield return token => TryNameAsync(search, name, ResolveAgainAsync(name), isFresh: true, token);
        }
    }

    /// <summary>Bypasses the DNS cache, at most once a second. A lookup that outlasts its search serves the next one.</summary>
    private Task<IReadOnlyList<EndPoint>> ResolveAgainAsync(DnsEndPoint name)
    {
        if (_lookups.TryGetValue(name, out var last))
        {
            if (!last.Lookup.IsCompleted)
            {
                return last.Lookup;
            }

            if (timeProvider.GetElapsedTime(last.StartedAt) < DnsCache.TimeToLive)
            {
                return Task.FromResult<IReadOnlyList<EndPoint>>([]);
            }
        }

        var lookup = LookUpAsync();
        _lookups[name] = (lookup, timeProvider.GetTimestamp());
        return lookup;

        async Task<IReadOnlyList<EndPoint>> LookUpAsync()
        {
            try
            {
                return await network.ResolveAsync(name, useCache: false, CancellationToken.None).ConfigureAwait(false);
            }
            catch (SocketException)
            {
                // The attempt that uses the cache reports the failure.
                return [];
            }
        }
    }

    private async Task<VoterConnection?> TryNameAsync(
        Search search, DnsEndPoint name, Task<IReadOnlyList<EndPoint>> lookup, bool isFresh, CancellationToken cancellationToken)
    {
        try
        {
            var targets = await lookup.IgnoreLateFailure().WaitAsync(AttemptTimeout, timeProvider, cancellationToken).ConfigureAwait(false);
            return await search.Race.RunAsync(targets.Shuffle().Select(Attempt), cancellationToken).ConfigureAwait(false);
        }
        catch (Exception error) when (error is SocketException or TimeoutException or OperationCanceledException)
        {
            var reason = error is SocketException ? error.Message : "DNS did not respond";
            search.Errors.Add(new IOException($"The member at {EndPointText.Format(name)} could not be reached: {reason}."));
            return null;
        }

        Func<CancellationToken, Task<VoterConnection?>> Attempt(EndPoint target) =>
            token => TryAddressAsync(search, name, target, isFresh, token);
    }

    private async Task<VoterConnection?> TryAddressAsync(
        Search search, EndPoint address, EndPoint target, bool isFresh, CancellationToken cancellationToken)
    {
        VoterConnection? connection = null;
        try
        {
            connection = new VoterConnection(await OpenAsync(target, cancellationToken).ConfigureAwait(false), AttemptTimeout, timeProvider)
            {
                Address = address,
                IsFreshJoinAddress = isFresh,
                MaxPoolDelay = MaxPoolDelay,
            };
            await PollAsync(search, connection, cancellationToken).ConfigureAwait(false);
            if (target is ResolvedEndPoint resolved)
            {
                // A session with this voter may use the same name, and should not begin with an address that hangs.
                network.RecordResult(address, resolved.Target, isExpectedPeer: true);
            }

            (var opened, connection) = (connection, null);
            return opened;
        }
        catch (Exception error) when (error is IOException or OperationCanceledException)
        {
            search.Errors.Add(error as IOException
                ?? new IOException($"The member at {EndPointText.Format(address)} did not respond."));
            return null;
        }
        finally
        {
            if (connection is not null)
            {
                await connection.DisposeAsync().ConfigureAwait(false);
            }
        }
    }

    private async Task<IFrameChannel> OpenAsync(EndPoint target, CancellationToken cancellationToken)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        using var timeout = new PoolAwareTimeout(ended, AttemptTimeout, MaxPoolDelay, timeProvider);
        return await connect(target, ended.Token).ConfigureAwait(false);
    }

    /// <summary>
    /// During a Raft election all voters are polled, so that the first to learn the result wins without another handshake.
    /// </summary>
    private async Task PollAsync(Search search, VoterConnection connection, CancellationToken cancellationToken)
    {
        do
        {
            await connection.RequestAsync(search.Query, search.DownloadTurn, cancellationToken).ConfigureAwait(false);
        }
        while (search.Rate(connection) == VoterRating.Waiting
            && connection.Response.IsEmpty
            && timeProvider.GetElapsedTime(search.StartedAt) < lease / 4);
    }

    private sealed record Search(StateQuery Query, Func<VoterConnection, VoterRating> Rate, VoterRace Race, long StartedAt)
    {
        public ConcurrentBag<IOException> Errors { get; } = [];

        public SemaphoreSlim DownloadTurn { get; } = new(1, 1);
    }
}
