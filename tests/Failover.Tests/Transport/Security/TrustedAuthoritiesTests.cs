using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Failover.Shared;

namespace Failover.Tests.Transport.Security;

/// <summary>Which certificates the CAs in a file validate.</summary>
public sealed class TrustedAuthoritiesTests
{
    private readonly TestAuthority _root = new("Root");

    [Fact]
    public void Two_CAs_with_one_name_and_no_key_identifiers_each_validate_their_own_certificates()
    {
        var (old, next, stranger) = (new TestAuthority(), new TestAuthority(), new TestAuthority());
        var trusted = new TrustedAuthorities([old.Root, next.Root]);

        Assert.Null(trusted.FindProblem(old.Issue("a"), []));
        Assert.Null(trusted.FindProblem(next.Issue("a"), []));
        Assert.Equal(
            "the certificate was issued by a different CA that is also named CN=Test authority",
            trusted.FindProblem(stranger.Issue("a"), [stranger.Root]));
    }

    [Fact]
    public void A_trusted_intermediate_CA_does_not_extend_trust_to_its_issuer()
    {
        var (ours, theirs) = (_root.CreateIntermediate("Ours"), _root.CreateIntermediate("Theirs"));
        var trusted = new TrustedAuthorities([ours.Root]);

        Assert.Null(trusted.FindProblem(ours.Issue("a"), []));
        Assert.Null(trusted.FindProblem(ours.Issue("a"), [ours.Root, _root.Root]));
        Assert.Equal(
            "the certificate was issued by CN=Theirs, but only CN=Ours is trusted",
            trusted.FindProblem(theirs.Issue("a"), [theirs.Root, _root.Root]));
        Assert.NotNull(trusted.FindProblem(_root.Issue("a"), [_root.Root]));
    }

    [Fact]
    public void A_CA_validates_certificates_issued_by_its_intermediates()
    {
        var below = _root.CreateIntermediate("Below");
        var trusted = new TrustedAuthorities([_root.Root]);

        Assert.Null(trusted.FindProblem(below.Issue("a"), [below.Root]));
        Assert.NotNull(trusted.FindProblem(below.Issue("a"), []));
    }

    [Fact]
    public void A_forged_CA_with_the_same_name_in_the_chain_validates_nothing()
    {
        var ours = _root.CreateIntermediate("Ours");
        var impostor = new TestAuthority("Root").CreateIntermediate("Ours");

        Assert.NotNull(new TrustedAuthorities([ours.Root]).FindProblem(impostor.Issue("a"), [impostor.Root]));
        Assert.NotNull(new TrustedAuthorities([_root.Root]).FindProblem(impostor.Issue("a"), [impostor.Root]));
    }

    [Fact]
    public void A_member_cannot_issue_certificates()
    {
        using var member = _root.Issue("a");
        using var signer = member.GetECDsaPrivateKey()!;
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var forged = new CertificateRequest("CN=b", key, HashAlgorithmName.SHA256).Create(
            member.SubjectName, X509SignatureGenerator.CreateForECDsa(signer), member.NotBefore, member.NotAfter, [1]);

        Assert.NotNull(new TrustedAuthorities([_root.Root]).FindProblem(forged, [member]));
        Assert.NotNull(new TrustedAuthorities([member]).FindProblem(forged, []));
    }

    [Fact]
    public void An_expired_certificate_is_reported_as_expired() => Assert.Matches(
        "^the certificate is only valid from .* to .*$",
        new TrustedAuthorities([_root.Root]).FindProblem(_root.Issue(TimeSpan.FromDays(-1), "a"), []));

    [Fact]
    public void A_certificate_can_be_trusted_by_itself()
    {
        using var certificate = _root.Issue("a");

        Assert.Null(new TrustedAuthorities([certificate]).FindProblem(certificate, []));
        Assert.NotNull(new TrustedAuthorities([certificate]).FindProblem(_root.Issue("a"), []));
    }
}
