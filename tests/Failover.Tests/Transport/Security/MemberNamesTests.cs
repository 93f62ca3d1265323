using System.Net;
using Failover.Transport;

namespace Failover.Tests.Transport.Security;

/// <summary>Which certificates identify a member.</summary>
public sealed class MemberNamesTests
{
    private static readonly TestAuthority Authority = new();

    private readonly MemberNames _names = new("shop", new Dictionary<string, EndPoint>
    {
        ["n1"] = new DnsEndPoint("Shop1.example.", 7101),
        ["n2"] = new DnsEndPoint("bücher.example", 7101),
        ["n3"] = new DnsEndPoint("shared.example", 7101),
        ["n4"] = new DnsEndPoint("shared.example.", 7102),
        ["n1."] = new IPEndPoint(IPAddress.Loopback, 7101),
    });

    [Theory]
    [InlineData("n1", "n1")]
    [InlineData("n1", "N1")]
    [InlineData("n1", "shop1.example")]
    [InlineData("n1", "failover://shop/n1")]
    [InlineData("n2", "xn--bcher-kva.example")]
    public void Different_spellings_of_a_name_are_equivalent(string member, string name) =>
        Assert.Null(_names.FindProblem(Authority.Issue(name), member));

    [Fact]
    public void A_joining_member_cannot_authenticate_as_a_voter()
    {
        var joined = Authority.Issue("failover://shop/~joined", "n1");

        Assert.Null(_names.FindNonVoterProblem(joined, "x"));
        Assert.NotNull(_names.FindProblem(joined, "n1"));
        Assert.NotNull(_names.FindProblem(joined, HandshakeRequest.AnyMember, new DnsEndPoint("n1", 7101)));
        Assert.NotNull(_names.FindNonVoterProblem(Authority.Issue("n9"), "n9"));
        Assert.NotNull(_names.FindNonVoterProblem(Authority.Issue("failover://other/~joined"), "x"));
    }

    [Fact]
    public void The_error_for_a_certificate_of_another_cluster_names_the_option_that_corrects_it()
    {
        const string Advice = "check ClusterId, or run 'failover certs' with --cluster-id shop";

        Assert.EndsWith(Advice, _names.FindNonVoterProblem(Authority.Issue("failover://failover/~joined"), "x"), StringComparison.Ordinal);
        Assert.EndsWith(Advice, _names.FindProblem(Authority.Issue("failover://shop2/n1"), "n1"), StringComparison.Ordinal);
        Assert.DoesNotContain(Advice, _names.FindProblem(Authority.Issue("failover://shop/n2"), "n1")!, StringComparison.Ordinal);
    }

    [Fact]
    public void Another_voter_set_accepts_only_the_hosts_of_its_own_voters()
    {
        var next = _names.ForVoters(new Dictionary<string, EndPoint> { ["n4"] = new DnsEndPoint("shop4.example", 7101) });

        Assert.NotNull(_names.FindProblem(Authority.Issue("shop4.example"), "n4"));
        Assert.Null(next.FindProblem(Authority.Issue("shop4.example"), "n4"));
        Assert.NotNull(next.FindProblem(Authority.Issue("shop1.example"), "n1"));
    }

    [Fact]
    public void A_future_voter_joins_with_its_own_certificate()
    {
        var own = Authority.Issue("failover://shop/n4");

        Assert.Null(_names.CreateValidator("n4", startsAsNonVoter: true, canVote: true)(own));
        Assert.Null(_names.FindNonVoterProblem(own, "n4"));
        Assert.NotNull(_names.FindNonVoterProblem(own, "n5"));
        Assert.Null(_names.FindProblem(own, "n4"));
        Assert.Contains(
            "a certificate of member 'n4' must be for n4 or failover://shop/n4",
            _names.CreateValidator("n4", startsAsNonVoter: true, canVote: true)(Authority.Issue("failover://shop/~joined")),
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("n9", "n9", true)]
    [InlineData("n9", "shop9.example", true)]
    [InlineData("n9", "shop8.example", false)]
    [InlineData("n8", "n8", false)]
    public void A_former_voter_may_keep_a_certificate_for_its_name_or_host(string member, string name, bool isAccepted)
    {
        var names = new MemberNames("shop", new Dictionary<string, EndPoint>()) { FindKnownHost = known => known == "n9" ? "shop9.example" : null };

        Assert.Equal(isAccepted, names.FindNonVoterProblem(Authority.Issue(name), member) is null);
    }

    [Theory]
    [InlineData("shop1.example", true)]
    [InlineData("failover://shop/n9", true)]
    [InlineData("failover://other/n9", false)]
    [InlineData("Voter.example", true)]
    [InlineData("n1", true)]
    [InlineData("n9", false)]
    public void A_joining_member_trusts_only_voters(string name, bool isBelieved) => Assert.Equal(
        isBelieved, _names.FindProblem(Authority.Issue(name), HandshakeRequest.AnyMember, new DnsEndPoint("voter.example", 7101)) is null);

    [Theory]
    [InlineData("n1.", "n1")]
    [InlineData("n1", "shop2.example")]
    [InlineData("n1", "failover://other/n1")]
    [InlineData("n3", "shared.example")]
    public void The_name_of_another_member_is_rejected(string member, string name) =>
        Assert.StartsWith("the certificate is for ", _names.FindProblem(Authority.Issue(name), member), StringComparison.Ordinal);
}
