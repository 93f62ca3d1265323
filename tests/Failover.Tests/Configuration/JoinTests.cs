using System.Net;
using Failover.Configuration;

namespace Failover.Tests.Configuration;

/// <summary>A non-voting member needs only the addresses of some voters.</summary>
public sealed class JoinTests
{
    [Fact]
    public void An_address_is_enough()
    {
        var settings = OptionsTester.Accept(("Join:0", "localhost:7101"), ("Join:1", "127.0.0.1:7102"));

        Assert.True(settings.StartsAsNonVoter);
        Assert.Equal([new IPEndPoint(IPAddress.Loopback, 7101), new IPEndPoint(IPAddress.Loopback, 7102)], settings.InitialVoters.Join);
        Assert.Equal(new IPEndPoint(IPAddress.Loopback, 0), settings.ListenEndPoint);
        Assert.Contains($"-{Environment.ProcessId}-", settings.Self, StringComparison.Ordinal);
        Assert.Empty(settings.DataDirectory);
        Assert.Empty(settings.InitialVoters.Members);
    }

    [Fact]
    public void The_voter_list_can_be_used_unchanged_as_Join()
    {
        var settings = OptionsTester.Accept(("Join:0", "n1=localhost:7101"), ("Join:1", "127.0.0.1:7102"));

        Assert.Equal([new IPEndPoint(IPAddress.Loopback, 7101), new IPEndPoint(IPAddress.Loopback, 7102)], settings.InitialVoters.Join);
        Assert.Equal(settings.InitialVoters.Join[0], Assert.Single(settings.InitialVoters.Members, member => member.Key == "n1").Value);
    }

    [Fact]
    public void A_member_on_a_network_listens_on_all_addresses_and_may_have_a_name()
    {
        var settings = OptionsTester.Accept(("Join:0", "n1:7101"), ("Member", "web"), ("TrustNetwork", "true"));

        Assert.Equal("web", settings.Self);
        Assert.Equal(new DnsEndPoint("*", 0), settings.ListenEndPoint);
    }

    [Theory]
    [InlineData("Members:n1", "127.0.0.1:7101", "Failover:Join = '127.0.0.1:7101': cannot be combined with Failover:Members")]
    [InlineData("Members", "n1=127.0.0.1:7101", "move Members from that file to the voters' own settings.")]
    [InlineData("DataDirectory", "data", "Failover:DataDirectory = 'data': a member that joins (Failover:Join) needs a data directory only to become a voter")]
    [InlineData("Witness", "true", "a witness never leads")]
    [InlineData("Member", "a b", "Failover:Member = 'a b': a member's name must be")]
    [InlineData("Join:1", "n2", "Failover:Join:1 = 'n2': must be host:port")]
    [InlineData("Join:1", "a b=127.0.0.1:7101", "Failover:Join:1 = 'a b': a member's name must be")]
    [InlineData("Join:1", "n2:7101", "Failover:TrustNetwork = False: Failover:Join:1 ('n2:7101') is reached over a network")]
    [InlineData("Tls:Certificate", "x.crt", "Failover:Tls:Authority = (not set): is missing")]
    [InlineData("ListenAddress", "*:7101", "Failover:ListenAddress ('*:7101') is reached over a network")]
    public void A_setting_that_conflicts_with_Join_is_reported_with_the_fix(string key, string value, string problem) =>
        Assert.Contains(problem, Assert.Single(OptionsTester.Errors(("Join:0", "127.0.0.1:7101"), (key, value))), StringComparison.Ordinal);

    [Theory]
    [InlineData("web-7f9c", "^web-7f9c-12-[0-9a-f]{8}$")]
    [InlineData("Büro PC", "^B-ro-PC-12-[0-9a-f]{8}$")]
    public void The_default_name_has_the_host_the_process_id_and_a_random_part(string host, string pattern) =>
        Assert.Matches(pattern, DefaultMemberName.Create(host, 12));

    [Fact]
    public void Default_names_differ_even_if_a_long_host_name_and_the_process_id_are_equal()
    {
        var host = new string('h', 200);

        Assert.Equal(100, DefaultMemberName.Create(host, 1).Length);
        Assert.NotEqual(DefaultMemberName.Create(host, 1), DefaultMemberName.Create(host, 1));
    }

    [Fact]
    public void An_empty_data_directory_overrides_the_one_of_a_container_image() =>
        Assert.False(OptionsTester.Accept(("Join:0", "127.0.0.1:7101"), ("DataDirectory", "")).CanVote);

    [Fact]
    public void A_member_learns_the_voters_and_keeps_the_addresses_that_responded()
    {
        var (first, moved) = (new DnsEndPoint("outside", 7101), new DnsEndPoint("n3", 7103));
        var voters = new VoterConfiguration([]).WithResponse("n1", first);

        voters = voters.WithPublished(new Dictionary<string, string> { ["n1"] = "inside:7101", ["n3"] = "n3:7103" });

        Assert.Equal(first, voters.Members["n1"]);
        Assert.Equal(moved, voters.Members["n3"]);
        Assert.Equal([first, moved, new DnsEndPoint("inside", 7101)], voters.AllAddresses);

        voters = voters.WithResponse("n3", first);
        voters = voters.WithPublished(new Dictionary<string, string> { ["n1"] = "inside:7101", ["n3"] = "n3:7103" });
        Assert.Equal((new DnsEndPoint("inside", 7101), first), (voters.Members["n1"], voters.Members["n3"]));
    }
}
