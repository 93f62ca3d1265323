using System.Net;
using Failover.Configuration;
using Failover.Hosting;
using Failover.Leases;
using Failover.Membership;
using Failover.Operations;
using Failover.Testing;
using Failover.Transport;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Tests.Hosting;

/// <summary>A member that cannot lead reports why: in its status at once, and in the log if the problem lasts.</summary>
public sealed class OutageMonitorTests : IDisposable
{
    private static readonly TimeSpan WarnAfter = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(5);

    private readonly FakeTimeProvider _clock = new();
    private readonly LogRecorder _log = new();
    private readonly ClusterFeed _feed = new();
    private readonly CurrentLease _lease = new();
    private string? _ownProblem;
    private IReadOnlyList<string> _awaited = [];
    private bool _isLinked = true;
    private bool _isOpen = true;
    private TimeSpan _probeTime;
    private IReadOnlyList<PeerFinding> _others = [new("b", false, "b is away"), new("c", false, "c is away")];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _log.Dispose();

    [Fact]
    public async Task Without_a_coordinator_the_missing_and_required_voters_are_reported()
    {
        var monitor = Create();
        await RunAsync(monitor, WarnAfter - TimeSpan.FromSeconds(1));
        Assert.Empty(_log.Entries);

        await RunAsync(monitor, TimeSpan.FromSeconds(2));

        Assert.Equal(
            (3030, "No coordinator for 10 s: 2 of 3 members are needed, and 1 can be reached, this one included. b is away; c is away."),
            Assert.Single(_log.Entries));
    }

    [Theory]
    [InlineData(true, "2 can be reached, this one included. b responded; c is away.")]
    [InlineData(
        false,
        "1 can be reached, this one included. b responded has no link to this member: check that it can resolve and reach 127.0.0.1:1; " +
        "c is away.")]
    public async Task A_voter_that_responds_counts_as_reachable_only_with_a_link(bool isLinked, string expected)
    {
        (_isLinked, _others) = (isLinked, [new("b", true, "b responded"), new("c", false, "c is away")]);
        var monitor = Create();

        // The channels may still be opening.
        await RunAsync(monitor, TimeSpan.FromSeconds(2));
        Assert.Null(_feed.Outage);

        await RunAsync(monitor, WarnAfter);
        Assert.Equal((3030, $"No coordinator for 10 s: 2 of 3 members are needed, and {expected}"), Assert.Single(_log.Entries));
        Assert.Equal(isLinked ? null : "No majority: this member has no link to b", _feed.Outage?.Text.Split('.')[0]);
    }

    [Theory]
    [InlineData(false, "No majority: b and c are not responding")]
    [InlineData(true, "No majority: this member has no link to b, c")]
    public async Task A_starting_voter_reports_no_lost_majority_until_its_probes_have_had_time(bool respond, string expected)
    {
        (_isOpen, _isLinked, _others) = (false, false, [new("b", respond, "b"), new("c", respond, "c")]);
        var (monitor, change) = (Create(), _feed.NextChange);

        // The time for opening the data directory does not count.
        await RunAsync(monitor, 2 * StartTimeout);
        _isOpen = true;
        await RunAsync(monitor, StartTimeout);
        Assert.False(change.IsCompleted, _feed.Outage?.Text);

        await RunAsync(monitor, TimeSpan.FromSeconds(1));
        Assert.Equal(expected, _feed.Outage?.Text.Split('.')[0]);
    }

    [Fact]
    public async Task A_probe_that_began_during_the_start_proves_no_lost_majority()
    {
        _probeTime = 2 * StartTimeout;
        var monitor = Create();

        await monitor.CheckVoterAsync(Cancellation);
        Assert.Null(_feed.Outage);

        await monitor.CheckVoterAsync(Cancellation);
        Assert.Equal(["b", "c"], _feed.Outage?.UnreachableVoters);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_starting_voter_reports_a_lost_majority_at_once_only_if_refused_connections_prove_it(bool bothRefuse)
    {
        _others = [_others[0] with { IsRefused = true }, _others[1] with { IsRefused = bothRefuse }];

        await Create().CheckVoterAsync(Cancellation);

        Assert.Equal(bothRefuse, _feed.Outage is not null);
    }

    [Fact]
    public async Task A_starting_voter_reports_the_members_that_a_new_cluster_awaits_at_once()
    {
        _awaited = ["c"];

        await Create().CheckVoterAsync(Cancellation);

        Assert.StartsWith("This cluster has not bootstrapped", _feed.Outage?.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_local_problem_is_reported_first()
    {
        _ownProblem = "its disk hangs";

        await RunAsync(Create(), WarnAfter + TimeSpan.FromSeconds(1));

        Assert.EndsWith(
            " a, this member: its disk hangs; b is away; c is away.", Assert.Single(_log.Entries).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_bootstrapping_cluster_reports_the_awaited_members_and_each_change()
    {
        _awaited = ["b", "c"];
        var monitor = Create();
        await RunAsync(monitor, TimeSpan.FromSeconds(60));
        Assert.Equal(3033, Assert.Single(_log.Entries).Id);
        Assert.Contains("has waited for b, c for 3 s: b is away; c is away.", _log.Entries[^1].Text, StringComparison.Ordinal);

        _awaited = ["c"];
        await RunAsync(monitor, TimeSpan.FromSeconds(60));
        Assert.Contains("has waited for c for 3 s: c is away.", _log.Entries[^1].Text, StringComparison.Ordinal);

        _awaited = [];
        await RunAsync(monitor, WarnAfter + TimeSpan.FromSeconds(2));
        Assert.Equal([3033, 3033, 3030], _log.Entries.Select(entry => entry.Id));
    }

    [Fact]
    public async Task The_warning_is_repeated_rarely()
    {
        var monitor = Create();

        await RunAsync(monitor, WarnAfter + (2 * OutageMonitor.RepeatAfter) + TimeSpan.FromSeconds(5));

        Assert.Equal(3, _log.Entries.Count);
    }

    [Fact]
    public async Task A_single_member_cluster_blames_the_local_machine()
    {
        _others = [];

        await RunAsync(Create(), WarnAfter + TimeSpan.FromSeconds(1));

        Assert.EndsWith("this one included. This machine may be too busy.", Assert.Single(_log.Entries).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_coordinator_that_opens_no_session_is_named()
    {
        _feed.Coordinator = "b";

        await RunAsync(Create(), WarnAfter + TimeSpan.FromSeconds(1));

        Assert.Equal(
            (3031, "Coordinator b has not opened a session for this member for 10 s, so it cannot lead. b is away; c is away."),
            Assert.Single(_log.Entries));
    }

    [Fact]
    public async Task Nothing_is_logged_with_a_session_or_after_a_short_loss()
    {
        var monitor = Create();
        for (var i = 0; i < 100; i++)
        {
            _lease.Value = _lease.Value is null ? CreateLease() : null;
            await RunAsync(monitor, WarnAfter - TimeSpan.FromSeconds(1));
        }

        Assert.Empty(_log.Entries);
    }

    [Fact]
    public async Task The_status_names_the_unreachable_voters_until_there_is_a_session()
    {
        var monitor = Create();
        _lease.Value = CreateLease();
        await RunAsync(monitor, TimeSpan.FromSeconds(1));

        // After its first session, even a voter that has just started reports the loss at once.
        _lease.Value = null;
        await RunAsync(monitor, TimeSpan.FromSeconds(1));
        Assert.Equal(["b", "c"], _feed.Outage?.UnreachableVoters);

        var change = _feed.NextChange;
        await RunAsync(monitor, TimeSpan.FromSeconds(1));
        Assert.False(change.IsCompleted);

        _lease.Value = CreateLease();
        await RunAsync(monitor, TimeSpan.FromSeconds(1));
        Assert.Null(_feed.Outage);
        Assert.True(change.IsCompleted);
    }

    [Theory]
    [InlineData(true, false, 2407, "No member to join: ")]
    [InlineData(true, true, 2407, "No member to join: ")]
    [InlineData(false, false, 4050, "This member cannot reach coordinator b at 127.0.0.1:1, so it cannot lead.")]
    public async Task A_non_voting_member_reports_at_once_and_warns_after_10_seconds(
        bool findsNoVoter, bool wasVoter, int eventId, string outage)
    {
        var (monitor, time) = (Create(), new FakeTimeProvider());
        var voters = new CurrentVoters(new VoterConfiguration([]) { Join = [new IPEndPoint(IPAddress.Loopback, 1)] });
        var connector = new VoterConnector(voters, network: null!, (_, _) => throw new IOException("refused"), WarnAfter, time);
        await using var log = new NonVoterLog(voters, connector, null!, null!, new HistoryGuard(), null, WarnAfter, time, _log);
        _feed.Coordinator = "b";
        if (findsNoVoter)
        {
            await log.StartAsync(Cancellation);
            await Eventually.TrueAsync(() => log.Problem is not null, () => "the search has not failed");
        }

        if (wasVoter)
        {
            await RunAsync(monitor, WarnAfter - TimeSpan.FromSeconds(1));
            await monitor.CheckNonVoterAsync(log, Cancellation);
        }

        await RunAsync(monitor, WarnAfter - TimeSpan.FromSeconds(1), log);
        Assert.StartsWith(outage, _feed.Outage?.Text, StringComparison.Ordinal);
        Assert.Empty(_log.Entries);

        await RunAsync(monitor, OutageMonitor.RepeatAfter, log);
        Assert.Contains("for 10 s", Assert.Single(_log.Entries).Text, StringComparison.Ordinal);

        await RunAsync(monitor, TimeSpan.FromSeconds(1), log);
        Assert.Equal([eventId, eventId], _log.Entries.Select(entry => entry.Id));
    }

    [Fact]
    public async Task A_non_voting_member_receives_the_unreachable_voters_from_the_voter_that_it_follows()
    {
        await using var cluster = new TestCluster(3, failover => failover.AddElection("orders"));
        await cluster.StartAsync();
        await cluster.JoinAsync("x");
        await cluster.WaitForCandidatesAsync("orders");

        await Task.WhenAll(cluster.CrashAsync("n2"), cluster.CrashAsync("n3"));

        foreach (var member in cluster.Running)
        {
            var operations = member.Host.Services.GetRequiredService<IFailoverOperations>();
            await cluster.WaitUntilAsync(
                () => operations.Status.UnreachableVoters is ["n2", "n3"], () => $"{member.Name} reports '{operations.Status.Outage}'");
        }
    }

    [Fact]
    public async Task A_non_voting_member_receives_the_unreachable_voters_from_a_voter_that_is_behind()
    {
        await using var cluster = new TestCluster(3, failover => failover.AddElection("orders"));
        await cluster.StartAsync();
        await cluster.WaitForCandidatesAsync("orders");
        await cluster.CrashAsync("n1");
        await cluster.JoinAsync("x");
        await cluster.WaitForCandidatesAsync("orders");

        await Task.WhenAll(cluster.CrashAsync("n2"), cluster.CrashAsync("n3"));
        await cluster.StartAsync("n1");

        var operations = cluster["x"].Host.Services.GetRequiredService<IFailoverOperations>();
        await cluster.WaitUntilAsync(
            () => operations.Status is { UnreachableVoters: ["n2", "n3"], Outage: { } outage }
                && outage.StartsWith("Voter n1 is behind", StringComparison.Ordinal),
            () => $"x reports '{operations.Status.Outage}'");
    }

    [Fact]
    public async Task A_member_that_joins_with_another_cluster_id_names_the_setting()
    {
        await using var cluster = new TestCluster(
            1, failover => failover.AddElection("orders"), options => options.ClusterId = options.Member == "x" ? "shpo" : "shop");
        await cluster.StartAsync();
        await cluster.JoinAsync("x");

        var operations = cluster["x"].Host.Services.GetRequiredService<IFailoverOperations>();
        await cluster.WaitUntilAsync(
            () => $"{operations.Status.Outage}".Contains("other than 'shpo': set the same Failover:ClusterId", StringComparison.Ordinal),
            () => $"x reports '{operations.Status.Outage}'");
    }

    private SessionLease CreateLease() => new(_clock, long.MaxValue, TimeSpan.Zero);

    private async Task RunAsync(OutageMonitor monitor, TimeSpan time, NonVoterLog? followed = null)
    {
        for (var at = TimeSpan.Zero; at < time; at += TimeSpan.FromSeconds(1))
        {
            _clock.Advance(TimeSpan.FromSeconds(1));
            await (followed is null ? monitor.CheckVoterAsync(Cancellation) : monitor.CheckNonVoterAsync(followed, Cancellation));
        }
    }

    private OutageMonitor Create()
    {
        EndPoint address = new IPEndPoint(IPAddress.Loopback, 1);
        var members = _others.Select(other => other.Member).Prepend("a").ToDictionary(member => member, _ => address);
        var options = new ClusterPortOptions { ClusterId = "test", Self = "a", Process = Guid.NewGuid(), Voters = new(new(members)) };
        return new OutageMonitor(options, _feed, _lease, _clock, _log)
        {
            ProbeOthers = _ =>
            {
                _clock.Advance(_probeTime);
                return Task.FromResult(_others);
            },
            Probe = (_, _) => Task.FromResult(new ProbeResult(ProbeOutcome.Refused)),
            IsLinkedTo = _ => _isLinked,
            IsOpen = () => _isOpen,
            Awaited = () => _awaited,
            OwnProblem = () => _ownProblem,
        };
    }
}
