using System.Net;
using Failover.Transport;

namespace Failover.Tests.Transport.Reports;

/// <summary>Detects two applications that share a copied member list.</summary>
public sealed class ApplicationReporterTests : IDisposable
{
    private readonly PeerRegistry _peers = new();
    private readonly LogRecorder _log = new();
    private readonly List<string[]> _elections = [["a"], ["b"]];

    public void Dispose() => _log.Dispose();

    [Fact]
    public void Another_application_without_a_common_election_causes_one_warning()
    {
        var reporter = Create();
        _peers.Note(new("b", Guid.NewGuid()), new("Billing", "", ""));

        reporter.Check();
        reporter.Check();

        var (id, text) = Assert.Single(_log.Entries);
        Assert.Equal(3032, id);
        Assert.Contains("Member b runs the application Billing, this member runs Orders", text, StringComparison.Ordinal);
        Assert.Contains("Failover:ClusterId", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Billing", true)]
    [InlineData("Orders", false)]
    [InlineData("", false)]
    public void A_member_that_belongs_to_the_cluster_causes_no_warning(string application, bool shares)
    {
        if (shares)
        {
            _elections.Add(["a", "b"]);
        }

        _peers.Note(new("b", Guid.NewGuid()), new(application, "", ""));
        Create().Check();

        Assert.Empty(_log.Entries);
    }

    [Fact]
    public void A_witness_causes_no_warning()
    {
        _elections.RemoveAt(1);
        _peers.Note(new("b", Guid.NewGuid()), new("Witness", "", ""));

        Create().Check();

        Assert.Empty(_log.Entries);
    }

    private ApplicationReporter Create()
    {
        EndPoint address = new IPEndPoint(IPAddress.Loopback, 1);
        var members = new Dictionary<string, EndPoint> { ["a"] = address, ["b"] = address };
        var options = new ClusterPortOptions
        {
            ClusterId = "test",
            Self = "a",
            Process = Guid.NewGuid(),
            Voters = new(new(members)),
            Application = "Orders",
        };
        return new ApplicationReporter(options, _peers, () => _elections, _log);
    }
}
