using Failover.Administration;
using Failover.Operations;

namespace Failover.Tests.Administration;

/// <summary>A voter reports its own certificate, even without a session.</summary>
public sealed class CertificateAlertWatchTests
{
    private readonly CertificateAlertWatch _watch = new();

    [Fact]
    public void The_last_fiftieth_is_reported_once_and_a_renewal_resolves_it()
    {
        Assert.Empty(Evaluate(0, 100, today: 97.9));
        var alert = Assert.Single(Evaluate(0, 100, today: 98));
        Assert.Empty(Evaluate(0, 100, today: 101));
        var resolution = Assert.Single(Evaluate(101, 200, today: 101));
        Assert.Empty(Evaluate(101, 200, today: 102));

        Assert.Equal(("certificate-expiring", "certificate-renewed"), (alert.Event, resolution.Event));
        Assert.Contains("expires at 1970-04-11 00:00 UTC", alert.Text, StringComparison.Ordinal);
        Assert.Equal([alert.Id], resolution.Ends);
        Assert.NotEqual(alert.Id, Assert.Single(Evaluate(101, 200, today: 199)).Id);
    }

    [Fact]
    public void Short_certificates_that_are_renewed_in_time_are_never_reported()
    {
        Assert.Empty(Evaluate(0, 1, today: 0.95));
        Assert.Empty(Evaluate(0.95, 1.95, today: 1.9));
    }

    [Fact]
    public void A_replacement_that_also_expires_soon_resolves_nothing()
    {
        var first = Assert.Single(Evaluate(0, 100, today: 99));
        Assert.Empty(Evaluate(99, 100, today: 99));
        var second = Assert.Single(Evaluate(0, 100.5, today: 99));

        Assert.Null(second.Ends);
        Assert.Equal([first.Id, second.Id], Assert.Single(Evaluate(99, 200, today: 99)).Ends);
    }

    [Fact]
    public void A_non_voting_member_reports_only_once_it_is_a_voter()
    {
        Assert.Empty(Evaluate(0, 100, today: 99, isVoter: false));
        Assert.Single(Evaluate(0, 100, today: 99));
    }

    private IReadOnlyList<Alert> Evaluate(double firstDay, double lastDay, double today, bool isVoter = true)
    {
        var status = new ClusterStatus
        {
            ClusterId = "shop",
            Member = "n1",
            HasSession = false,
            Index = 0,
            Members = [new MemberStatus { Name = "n1", ClusterAddress = "", IsJoined = !isVoter }],
            Elections = [],
            AuditCount = 0,
            AuditHead = "",
            CertificateBegins = DateTimeOffset.UnixEpoch.AddDays(firstDay),
            CertificateExpires = DateTimeOffset.UnixEpoch.AddDays(lastDay),
        };
        return _watch.Evaluate(status, DateTimeOffset.UnixEpoch.AddDays(today));
    }
}
