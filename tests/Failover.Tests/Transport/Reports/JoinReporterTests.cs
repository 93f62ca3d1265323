using System.Net;
using Failover.Transport;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Tests.Transport.Reports;

/// <summary>A member that does not get into the cluster says why: once, and then rarely.</summary>
public sealed class JoinReporterTests
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    private readonly FakeTimeProvider _clock = new();
    private readonly RecordingLogger _log = new();
    private string? _coordinator;
    private bool _hasSession;
    private string? _ownProblem;
    private int _asked;
    private IReadOnlyList<string> _awaited = [];
    private IReadOnlyList<PeerFinding> _others = [new("b", false, "b is away"), new("c", false, "c is away")];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Without_a_coordinator_it_says_who_is_missing_and_how_many_are_needed()
    {
        var reporter = Create();
        await RunAsync(reporter, Patience - TimeSpan.FromSeconds(1));
        Assert.Empty(_log.Entries);

        await RunAsync(reporter, TimeSpan.FromSeconds(2));

        Assert.Equal(
            (3030, "No coordinator for 10 s: 2 of 3 members are needed, and 1 can be reached, this one included. b is away; c is away."),
            Assert.Single(_log.Entries));
    }

    [Fact]
    public async Task What_is_wrong_with_the_member_itself_comes_first()
    {
        _ownProblem = "its disk hangs";

        await RunAsync(Create(), Patience + TimeSpan.FromSeconds(1));

        Assert.EndsWith(" a, this member: its disk hangs; b is away; c is away.", Assert.Single(_log.Entries).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_cluster_that_has_not_begun_says_for_whom_it_waits_and_again_when_that_changes()
    {
        _awaited = ["b", "c"];
        var reporter = Create();
        await RunAsync(reporter, TimeSpan.FromSeconds(60));
        Assert.Equal(3033, Assert.Single(_log.Entries).Id);
        Assert.Contains("has waited for b, c for 3 s: b is away; c is away.", _log.Entries.Last().Text, StringComparison.Ordinal);

        _awaited = ["c"];
        await RunAsync(reporter, TimeSpan.FromSeconds(60));
        Assert.Contains("has waited for c for 3 s: c is away.", _log.Entries.Last().Text, StringComparison.Ordinal);

        _awaited = [];
        await RunAsync(reporter, Patience + TimeSpan.FromSeconds(2));
        Assert.Equal([3033, 3033, 3030], _log.Entries.Select(entry => entry.Id));
    }

    [Fact]
    public async Task It_is_repeated_rarely_and_only_then_the_others_are_asked()
    {
        var reporter = Create();

        await RunAsync(reporter, Patience + (2 * JoinReporter.RepeatAfter) + TimeSpan.FromSeconds(5));

        Assert.Equal(3, _log.Entries.Count);
        Assert.Equal(3, _asked);
    }

    [Fact]
    public async Task Who_is_alone_by_its_settings_is_held_up_by_its_own_machine()
    {
        _others = [];

        await RunAsync(Create(), Patience + TimeSpan.FromSeconds(1));

        Assert.EndsWith("this one included. This machine may be too busy.", Assert.Single(_log.Entries).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task With_a_coordinator_that_opens_no_session_it_names_it()
    {
        _coordinator = "b";

        await RunAsync(Create(), Patience + TimeSpan.FromSeconds(1));

        Assert.Equal(
            (3031, "Coordinator b has not opened a session for this member for 10 s, so it cannot lead. b is away; c is away."),
            Assert.Single(_log.Entries));
    }

    [Fact]
    public async Task A_member_with_a_session_says_nothing_and_a_short_loss_is_none()
    {
        var reporter = Create();
        for (var i = 0; i < 100; i++)
        {
            _hasSession = !_hasSession;
            await RunAsync(reporter, Patience - TimeSpan.FromSeconds(1));
        }

        Assert.Empty(_log.Entries);
    }

    private async Task RunAsync(JoinReporter reporter, TimeSpan time)
    {
        for (var at = TimeSpan.Zero; at < time; at += TimeSpan.FromSeconds(1))
        {
            _clock.Advance(TimeSpan.FromSeconds(1));
            await reporter.CheckAsync(Cancellation);
        }
    }

    private JoinReporter Create()
    {
        EndPoint address = new IPEndPoint(IPAddress.Loopback, 1);
        var members = _others.Select(other => other.Member).Prepend("a").ToDictionary(member => member, _ => address);
        var options = new ClusterPortOptions { ClusterId = "test", Self = "a", Process = Guid.NewGuid(), Voters = new(new(members)) };
        return new JoinReporter(options, () => _coordinator, () => _hasSession, AskAsync, () => _ownProblem, Patience, _clock, _log)
        {
            Awaited = () => _awaited,
        };
    }

    private Task<IReadOnlyList<PeerFinding>> AskAsync(CancellationToken cancellationToken)
    {
        _asked++;
        return Task.FromResult(_others);
    }
}
