using System.Formats.Asn1;
using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Failover.Transport;

/// <summary>Reads the names for which a certificate was issued.</summary>
internal static class CertificateNames
{
    private const string SubjectAlternativeNames = "2.5.29.17";

    private static readonly Asn1Tag DnsName = new(TagClass.ContextSpecific, 2);
    private static readonly Asn1Tag Uri = new(TagClass.ContextSpecific, 6);
    private static readonly Asn1Tag Address = new(TagClass.ContextSpecific, 7);

    /// <summary>
    /// Returns a certificate's host names, IP addresses and URIs, or its common name if it has none, as is usual with older CAs.
    /// </summary>
    /// <remarks>
    /// Wildcards are not expanded and match no member, because a certificate for many hosts does not identify one member.
    /// </remarks>
    /// <exception cref="CryptographicException">The certificate is malformed.</exception>
    public static IReadOnlyList<string> Read(X509Certificate2 certificate)
    {
        var extension = certificate.Extensions.FirstOrDefault(candidate => candidate.Oid?.Value == SubjectAlternativeNames);
        var names = extension is null ? [] : Read(extension.RawData);
        return names.Count > 0 ? names : [certificate.GetNameInfo(X509NameType.SimpleName, forIssuer: false)];
    }

    /// <summary>Names a certificate in the log. Some issuers, such as cert-manager and SPIRE, may leave the subject empty.</summary>
    public static string Describe(X509Certificate2 certificate)
    {
        if (certificate.Subject.Length > 0)
        {
            return certificate.Subject;
        }

        var names = string.Join(", ", Read(certificate));
        return names.Length > 0 ? $"for {names}" : $"with the serial number {certificate.SerialNumber}";
    }

    private static List<string> Read(ReadOnlyMemory<byte> extension)
    {
        List<string> names = [];
        try
        {
            var sequence = new AsnReader(extension, AsnEncodingRules.DER).ReadSequence();
            while (sequence.HasData)
            {
                var tag = sequence.PeekTag();
                if (tag == DnsName || tag == Uri)
                {
                    names.Add(sequence.ReadCharacterString(UniversalTagNumber.IA5String, tag));
                }
                else if (tag == Address)
                {
                    names.Add(new IPAddress(sequence.ReadOctetString(tag)).ToString());
                }
                else
                {
                    sequence.ReadEncodedValue();
                }
            }
        }
        catch (Exception error) when (error is AsnContentException or ArgumentException)
        {
            throw new CryptographicException("The certificate's names cannot be read.", error);
        }

        return names;
    }
}
