using System.Net;
using System.Text;
using Failover.Configuration;
using Failover.Following;
using Failover.Membership;
using Failover.Transport;
using Microsoft.Extensions.Logging.Abstractions;

namespace Failover.Tests.Membership;

/// <summary>
/// A non-voting member follows a voter that responds, but applies nothing. That voter responds to every search at once, and the healthy
/// one only after the other has been polled again, as if it were far away.
/// </summary>
public sealed class LaggingVoterTests : IAsyncDisposable
{
    private static readonly TimeSpan Lease = TimeSpan.FromSeconds(10);
    private static readonly IPEndPoint Lagging = new(IPAddress.Loopback, 7101);
    private static readonly IPEndPoint Healthy = new(IPAddress.Loopback, 7102);

    private static readonly StateUpdate Heartbeat = new()
    {
        Index = 1,
        Coordinator = "n3",
        Voters = new Dictionary<string, string> { ["n1"] = Lagging.ToString(), ["n2"] = Healthy.ToString() },
    };

    private readonly ManualTime _time = new();
    private readonly ListMachine _machine = new();
    private readonly TaskCompletionSource _polledAgain = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly SemaphoreSlim _requests = new(0);
    private readonly FakeVoter _followed;
    private readonly NonVoterLog _log;
    private int _connections;
    private volatile bool _isStale;
    private volatile bool _hasLease = true;

    public LaggingVoterTests()
    {
        _followed = new FakeVoter("n1", WithEntry(1)) { OnRequest = () => _requests.Release() };
        var voters = new CurrentVoters(new VoterConfiguration([]) { Join = [Lagging] });
        var connector = new VoterConnector(voters, network: null!, ConnectAsync, Lease, _time);
        _log = new NonVoterLog(
            voters, connector, _machine, new RecordingObserver(), new HistoryGuard(), state: null, Lease, _time, NullLogger.Instance)
        {
            IsStale = () => _isStale,
            HasLease = () => _hasLease,
        };
    }

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public async ValueTask DisposeAsync()
    {
        await _log.DisposeAsync();
        _requests.Dispose();
    }

    [Fact]
    public async Task A_stale_member_follows_a_voter_that_has_new_entries()
    {
        await StartAsync();

        _isStale = true;
        _followed.Publish(Heartbeat);

        await AssertHealthyVoterIsFollowedAsync();
    }

    /// <summary>The voter names a former coordinator, so no confirmation shows that this member is behind.</summary>
    [Fact]
    public async Task A_member_without_a_lease_follows_another_voter_after_half_a_lease()
    {
        await StartAsync();
        _hasLease = false;
        await RespondAsync(Heartbeat);
        _time.Advance(Lease / 4);
        await RespondAsync(Heartbeat);

        _time.Advance(Lease / 4);
        _followed.Publish(Heartbeat);

        await AssertHealthyVoterIsFollowedAsync();
    }

    [Fact]
    public async Task A_member_with_a_lease_stays_with_an_idle_voter()
    {
        await StartAsync();

        for (var i = 0; i < 12; i++)
        {
            _time.Advance(Lease / 4);
            await RespondAsync(Heartbeat);
        }

        Assert.Equal(1, _connections);
    }

    [Fact]
    public async Task A_stale_member_stays_with_a_voter_that_has_new_entries()
    {
        await StartAsync();
        _isStale = true;

        await RespondAsync(WithEntry(2));

        Assert.Equal(1, _connections);
    }

    private static StateUpdate WithEntry(long index) =>
        Heartbeat with { Index = index, Entries = [new(index, 1, Encoding.UTF8.GetBytes($"entry {index}"))] };

    /// <summary>Returns when the member has applied the first entry, and waits for the next.</summary>
    private async Task StartAsync()
    {
        await _log.StartAsync(Token);
        await _requests.WaitAsync(Token).SoonAsync();
        await _requests.WaitAsync(Token).SoonAsync();
    }

    private Task RespondAsync(StateUpdate update)
    {
        _followed.Publish(update);
        return _requests.WaitAsync(Token).SoonAsync();
    }

    private async Task AssertHealthyVoterIsFollowedAsync()
    {
        // The attempt at the healthy voter has a head start.
        await _time.PassAsync(TimeSpan.FromMilliseconds(50));
        await _machine.UntilAsync("entry 1", "entry 2");
        Assert.True(_followed.Closed.IsCompleted);
    }

    private async Task<IFrameChannel> ConnectAsync(EndPoint address, CancellationToken cancellationToken)
    {
        if (Interlocked.Increment(ref _connections) == 1)
        {
            return _followed;
        }

        if (address.Equals(Healthy))
        {
            await _polledAgain.Task.WaitAsync(cancellationToken);
            cancellationToken.ThrowIfCancellationRequested();
            return new FakeVoter("n2", WithEntry(2));
        }

        var requests = 0;
        return new FakeVoter("n1", Heartbeat)
        {
            OnRequest = () =>
            {
                if (++requests == 2 && !cancellationToken.IsCancellationRequested)
                {
                    _polledAgain.TrySetResult();
                }
            },
        };
    }
}
