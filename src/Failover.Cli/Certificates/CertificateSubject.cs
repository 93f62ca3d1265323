using System.Formats.Asn1;
using System.Globalization;
using System.Net;
using System.Security.Cryptography.X509Certificates;

namespace Failover.Cli.Certificates;

/// <summary>The subject of a certificate: a member's name and, optionally, the host that peers connect to.</summary>
internal sealed record CertificateSubject(string Name, string? Host)
{
    /// <summary>The subject that all non-voting members share. It cannot match a voter's name.</summary>
    public static readonly CertificateSubject Joined = new("~joined", null) { FileName = "joined" };

    private static readonly Asn1Tag DnsName = new(TagClass.ContextSpecific, 2);
    private static readonly Asn1Tag Uri = new(TagClass.ContextSpecific, 6);
    private static readonly Asn1Tag Address = new(TagClass.ContextSpecific, 7);

    /// <summary>The base name of the certificate and key files.</summary>
    public string FileName { get; private init; } = Name;

    /// <summary>Parses <c>n1</c>, <c>n1=host</c> or <c>n1=host:port</c>. Returns null for any other format.</summary>
    public static CertificateSubject? Parse(string text)
    {
        var parts = text.Split('=', 2, StringSplitOptions.TrimEntries);
        if (!NameSyntax.IsValid(parts[0]))
        {
            return null;
        }

        if (parts.Length == 1)
        {
            return new CertificateSubject(parts[0], null);
        }

        var host = WithoutPort(parts[1]);
        return System.Uri.CheckHostName(host) == UriHostNameType.Unknown ? null : new CertificateSubject(parts[0], host);
    }

    /// <summary>Builds the subject alternative names for this member.</summary>
    /// <remarks>Encoded by hand, because .NET's builder rejects URIs with valid cluster ids such as <c>a..b</c>.</remarks>
    public X509SubjectAlternativeNameExtension NamesIn(string clusterId)
    {
        var writer = new AsnWriter(AsnEncodingRules.DER);
        using (writer.PushSequence())
        {
            writer.WriteCharacterString(UniversalTagNumber.IA5String, $"failover://{clusterId}/{Name}", Uri);
            if (IPAddress.TryParse(Host, out var address))
            {
                writer.WriteOctetString(address.GetAddressBytes(), Address);
            }
            else if (Host is not null)
            {
                writer.WriteCharacterString(UniversalTagNumber.IA5String, new IdnMapping().GetAscii(Host.TrimEnd('.')), DnsName);
            }
        }

        return new X509SubjectAlternativeNameExtension(writer.Encode());
    }

    private static string WithoutPort(string address)
    {
        if (IPEndPoint.TryParse(address, out var endPoint))
        {
            return endPoint.Address.ToString();
        }

        var colon = address.LastIndexOf(':');
        return colon > 0 ? address[..colon] : address;
    }
}
