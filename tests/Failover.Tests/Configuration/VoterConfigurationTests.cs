using System.Net;
using Failover.Configuration;
using Failover.Elections;
using Failover.Operations;

namespace Failover.Tests.Configuration;

public sealed class VoterConfigurationTests
{
    private static readonly VoterConfiguration Initial =
        new([new("n2", At("two")), new("n1", At("one")), new("n3", VoterConfiguration.UnknownAddress)]);

    [Fact]
    public void The_hash_is_the_one_that_earlier_releases_send()
    {
        Assert.Equal(7227884198763160179, Initial.Hash);
        Assert.Equal(-2984153349022032009, Initial.Adopt(Next(new Voter("n1", "one:7101")), hasVote: true).Hash);
        Assert.Equal(0, Initial.Adopt(Next(new Voter("n1", "one:7101")), hasVote: false).Hash);
    }

    [Fact]
    public void A_configured_address_applies_unless_it_is_unknown_or_an_operator_has_moved_the_voter()
    {
        var next = Initial.Adopt(
            Next(new Voter("n1", "other:7101"), new Voter("n2", "moved:7101") { IsAddressGiven = true }, new Voter("n3", "three:7101")),
            hasVote: true);

        Assert.Equal([At("one"), At("moved"), At("three")], next.Members.Values);
        Assert.Equal((2, 1), (next.Generation, Initial.Generation));
    }

    [Fact]
    public void Only_an_unknown_address_is_located()
    {
        var located = Initial.WithLocated("n1", At("other")).WithLocated("n3", At("three")).WithLocated("n3", At("other"));

        Assert.Equal([At("one"), At("two"), At("three")], located.Members.Values);
        Assert.Equal("three:7101", located.FindConfiguredAddress("n3"));
    }

    [Fact]
    public void The_host_of_a_removed_voter_is_kept()
    {
        var next = Initial.Adopt(Next(new Voter("n1", "one:7101"), new Voter("n3", "three:7101")), hasVote: true);

        Assert.Equal(KeyValuePair.Create("n2", "two"), Assert.Single(next.FormerHosts));
    }

    private static DnsEndPoint At(string host) => new(host, 7101);

    private static VoterList Next(params Voter[] voters) => new(2, [.. voters], new OperatorNote("ann", "a test", "key", "password"));
}
