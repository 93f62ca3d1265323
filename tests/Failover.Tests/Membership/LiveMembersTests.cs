using System.Net;
using Failover.Configuration;
using Failover.Elections;
using Failover.Leases;
using Failover.Membership;
using Failover.Serialization;
using Failover.Sessions;
using Failover.Storage;

namespace Failover.Tests.Membership;

public sealed class LiveMembersTests
{
    private readonly CurrentLease _lease = new();
    private readonly LiveMembers _members;

    public LiveMembersTests()
    {
        var (feed, machine) = (new ClusterFeed(), new ClusterStateMachine());
        machine.Applied += (state, _) => feed.State = state;
        var open = new Command.OpenSession(new SessionState { Id = new SessionId("a", 1), Process = Guid.Empty });
        machine.Apply(new LogPosition(1, 1), CoreCodec.Encode(new LogEntry("a", DateTimeOffset.UnixEpoch, [open])));
        var addresses = new Dictionary<string, EndPoint> { ["a"] = new IPEndPoint(IPAddress.Loopback, 1) };
        _members = new LiveMembers(feed, new CurrentVoters(new VoterConfiguration(addresses)), _lease);
    }

    [Fact]
    public void A_member_that_has_never_had_a_lease_does_not_list_the_sessions_of_its_replayed_log()
    {
        Assert.Empty(_members.Current);

        _lease.Value = null;

        Assert.Empty(_members.Current);
    }

    [Fact]
    public void Members_are_listed_from_the_first_lease_on_even_after_it_has_ended()
    {
        _lease.Value = new SessionLease(new ManualTime(), long.MaxValue, TimeSpan.Zero);
        Assert.Equal("a", Assert.Single(_members.Current).Name);

        _lease.Value = null;

        Assert.Equal("a", Assert.Single(_members.Current).Name);
    }
}
