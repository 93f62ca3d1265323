using Failover.Cli.Certificates;

namespace Failover.Cli.Commands;

internal sealed class CertsCommand : CliCommand
{
    private readonly Argument<string[]> _members = new("members")
    {
        Description = "The voters, each as n1 or n1=host.",
        Arity = ArgumentArity.ZeroOrMore,
    };

    private readonly Option<bool> _joined = new("--joined")
    {
        Description = "Also create the certificate that all non-voting members share.",
    };

    private readonly Option<string> _folder = new("--out")
    {
        Description = "The output folder.",
        DefaultValueFactory = _ => "certs",
    };

    private readonly Option<string> _cluster = new("--cluster-id")
    {
        Description = "The ClusterId of the members. Each certificate names it, so pass it on every run.",
        DefaultValueFactory = _ => "failover",
    };

    private readonly Option<int> _days = new("--days")
    {
        Description = "The validity of the member certificates in days, from 1 to 3650.",
        DefaultValueFactory = _ => 365,
    };

    public CertsCommand()
        : base(
            "certs",
            "Creates a certificate authority (CA) and member certificates for mutual TLS. Run it again to renew certificates " +
            "or to add members.",
            new Example(
                "certs n1=shop1.example n2=shop2.example n3=shop3.example --cluster-id shop",
                "Creates three certificates in the folder certs."),
            new Example("certs --joined --cluster-id shop", "Creates the certificate for non-voting members."),
            new Example("certs n4=shop4.example --cluster-id shop --out certs", "Issues one more certificate from the same CA."))
    {
        _members.Validators.Add(result =>
        {
            foreach (var token in result.Tokens.Where(token => CertificateSubject.Parse(token.Value) is null))
            {
                result.AddError($"<members>: '{token.Value}' is not a member; use n1, n1=host or n1=host:port.");
            }

            if (result.Tokens.Any(token => "ca".Equals(CertificateSubject.Parse(token.Value)?.Name, StringComparison.OrdinalIgnoreCase)))
            {
                result.AddError("<members>: the files of a member 'ca' would overwrite the CA's files; choose another name.");
            }
        });
        Validators.Add(result =>
        {
            var names = result.GetResult(_members)?.Tokens.Select(token => CertificateSubject.Parse(token.Value)?.Name).ToList() ?? [];
            var isJoined = result.GetResult(_joined) is { Implicit: false };
            if (names.Count == 0 && !isJoined)
            {
                result.AddError("<members>: specify the members, for example 'certs n1 n2 n3', or use --joined.");
            }

            if (isJoined && names.Contains(CertificateSubject.Joined.FileName, StringComparer.OrdinalIgnoreCase))
            {
                result.AddError("--joined: its files would overwrite those of the member 'joined'; use another --out for one of them.");
            }
        });
        _cluster.Validators.Add(result =>
        {
            if (result.Tokens is [var token] && !NameSyntax.IsValid(token.Value))
            {
                result.AddError($"--cluster-id: '{token.Value}' is not valid; use letters (a-z, A-Z), digits, '-', '_' or '.'.");
            }
        });
        _days.Validators.Add(result =>
        {
            if (result.Tokens is [var token] && (!int.TryParse(token.Value, out var days) || days is < 1 or > 3650))
            {
                result.AddError($"--days: '{token.Value}' is not a number from 1 to 3650.");
            }
        });
        Arguments.Add(_members);
        Options.Add(_joined);
        Options.Add(_folder);
        Options.Add(_cluster);
        Options.Add(_days);
    }

    public override bool IsClient => false;

    public override async Task RunAsync(Call call, CancellationToken cancellationToken)
    {
        var members = call.Parse.GetValue(_members)!.Select(text => CertificateSubject.Parse(text)!).ToList();
        if (call.Parse.GetValue(_joined))
        {
            members.Add(CertificateSubject.Joined);
        }

        var (folder, cluster) = (Path.GetFullPath(call.Get(_folder)!), call.Get(_cluster)!);
        try
        {
            Directory.CreateDirectory(folder);
            using var authority = CertificateAuthority.Open(folder, cluster, call.Clock.GetUtcNow(), out var isNew);
            foreach (var member in members)
            {
                authority.Issue(member, folder, cluster, call.Get(_days));
            }

            var explanation = Explain(members, folder, cluster, isNew, DescribeExpiry(authority, call.Get(_days)));
            await call.Host.Out.WriteAsync(explanation, CancellationToken.None);
            if (!members.Any(member => member.FileName == CertificateSubject.Joined.FileName))
            {
                WarnIfJoinedExpires(call, Path.Combine(folder, "joined.crt"));
            }
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw CliException.Usage($"The certificates cannot be written: {error.Message}", "Choose another folder with --out.");
        }
    }

    /// <summary>An operator who renews the voters' certificates easily forgets the one that was created with them.</summary>
    private static void WarnIfJoinedExpires(Call call, string path)
    {
        try
        {
            using var joined = CertificateFiles.ReadAll(path)[0];
            var now = call.Clock.GetUtcNow();
            if (CertificateLife.CountWarnings(joined.NotBefore, joined.NotAfter, now) > 0)
            {
                call.Printer.Note(Piece.Warning(
                    $"{path} was not renewed, and {(now < joined.NotAfter ? "expires" : "expired")} at " +
                    $"{CertificateText.Date(joined.NotAfter)}. If non-voting members use it, repeat this command with --joined."));
            }
        }
        catch (CertificateFileException)
        {
            // The file is missing or holds no certificate, so no member uses it.
        }
    }

    private static string DescribeExpiry(CertificateAuthority authority, int days)
    {
        var end = authority.ExpiryAfter(days);
        return end < authority.Expires
            ? $"They expire at {CertificateText.Date(end)}. Run this command again before then to renew them."
            : $"They expire with the CA at {CertificateText.Date(end)}. Before then, create a new CA in another folder with --out.";
    }

    private static string Explain(List<CertificateSubject> members, string folder, string cluster, bool isNew, string expiry)
    {
        var first = members[0].FileName;
        var forNonVoters = members.Contains(CertificateSubject.Joined) ? " Non-voting members use joined.crt and joined.key." : "";
        var whose = members[0] == CertificateSubject.Joined
            ? "Copy ca.crt, joined.crt and joined.key to each non-voting member."
            : $"Give each member ca.crt and its own certificate and key; for {first}, these are {first}.crt and {first}.key.{forNonVoters}";
        return $$"""
            {{(isNew ? "Created a CA (ca.crt, ca.key) and certificates" : "Created certificates")}} for {{string.Join(
                ", ",
                members.Select(member => member == CertificateSubject.Joined ? "non-voting members" : member.Name))}} in {{folder}}.
            They are for the ClusterId '{{cluster}}'. If your members have another one, repeat this command with that --cluster-id.
            {{expiry}}

            {{whose}} Then configure:

              "Tls": { "Certificate": "{{first}}.crt", "Key": "{{first}}.key", "Authority": "ca.crt" }

            Do not copy ca.key to the members: anyone who has it can impersonate them. If you already run a CA
            (cert-manager, step-ca, a corporate CA), use it to issue the certificates instead. Members reload
            their certificate files automatically when they change.

            """;
    }
}
