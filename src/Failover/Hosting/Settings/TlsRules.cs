using Failover.Configuration;
using Failover.Transport;

namespace Failover.Hosting;

/// <summary>Validates that the certificates are readable, belong together and identify this member.</summary>
internal static class TlsRules
{
    public static void Check(FailoverOptions options, ConfigurationProblems problems)
    {
        var tls = options.Tls;
        problems.CheckEnum("Tls:Mode", tls.Mode);
        foreach (var (member, _) in tls.JoiningHosts)
        {
            problems.CheckName("Tls:JoiningMembers", member, "a member's name");
        }

        if (!tls.IsConfigured)
        {
            return;
        }

        if (tls.CertificateSource is null && (string.IsNullOrWhiteSpace(tls.Certificate) || string.IsNullOrWhiteSpace(tls.Authority)))
        {
            var missing = string.IsNullOrWhiteSpace(tls.Certificate) ? "Certificate" : "Authority";
            problems.Add(
                $"Tls:{missing}",
                null,
                "is missing: TLS needs this member's certificate, its private key and the CA certificate.");
            return;
        }

        CheckCertificates(options, problems);
    }

    private static void CheckCertificates(FailoverOptions options, ConfigurationProblems problems)
    {
        var members = MemberEntry.Read(options.Members).Select(member => KeyValuePair.Create(member.Name, member.Address));
        var names = new MemberNames(options.ClusterId, MemberAddress.ParseValid(members).DistinctBy(member => member.Key))
        {
            FindKnownHost = _ => JoinRules.FindClusterAddress(options) is { } own ? EndPointText.HostOf(own) : null,
        };
        try
        {
            new CertificateLoader(
                options.Tls,
                names.CreateValidator(
                    options.Member ?? ClusterSettings.StandaloneMember,
                    options.Join.Count > 0,
                    canVote: options.Join.Count == 0 || options.DataDirectory is not null)).Load();
        }
        catch (CredentialsException error)
        {
            problems.Add(error.Setting, error.Value, error.Problem);
        }
    }
}
