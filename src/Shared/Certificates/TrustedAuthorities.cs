using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Failover.Shared;

/// <summary>
/// A configured set of certificate authorities (CAs). Each is a trust anchor: listing an intermediate CA does not trust its issuer. On
/// Linux, nothing is downloaded. Thread-safe.
/// </summary>
internal sealed class TrustedAuthorities(X509Certificate2Collection certificates)
{
    /// <summary>The status flags of a chain that ends at an intermediate CA.</summary>
    private const X509ChainStatusFlags Unfinished = X509ChainStatusFlags.PartialChain | X509ChainStatusFlags.UntrustedRoot;

    /// <summary>
    /// The policy for the chain that .NET always builds before it calls the validation callback. By default it would download from the URLs
    /// in the peer's certificate, which can take up to 15 s.
    /// </summary>
    public static X509ChainPolicy NoDownloads => new()
    {
        TrustMode = X509ChainTrustMode.CustomRootTrust,
        RevocationMode = X509RevocationMode.NoCheck,
        DisableCertificateDownloads = true,
    };

    private X509Certificate2Collection Certificates { get; } = certificates;

    private HashSet<string> Thumbprints => [.. Certificates.Select(certificate => certificate.Thumbprint)];

    /// <summary>Whether both sets contain the same certificates.</summary>
    public bool IsSameAs(TrustedAuthorities other) => Thumbprints.SetEquals(other.Thumbprints);

    /// <summary>Returns the union of both sets.</summary>
    public TrustedAuthorities And(TrustedAuthorities others) => new([.. Certificates, .. others.Certificates]);

    /// <summary>Returns the reason why a certificate is not trusted, or null if it currently has a valid chain to one of the CAs.</summary>
    /// <param name="certificate">The certificate.</param>
    /// <param name="sent">The certificates that were sent with it, including intermediates.</param>
    /// <param name="use">The required extended key usage, or null for any.</param>
    public string? FindProblem(X509Certificate2 certificate, X509Certificate2Collection sent, Oid? use = null)
    {
        try
        {
            string? problem = null;
            foreach (var authority in Certificates)
            {
                if (PathTo(authority, certificate, sent, use) is { } path)
                {
                    problem = path.Select(Describe).FirstOrDefault(found => found is not null);
                    if (problem is null)
                    {
                        return null;
                    }
                }
            }

            return problem ?? DescribeUnknownIssuer(certificate);
        }
        catch (Exception error) when (error is CryptographicException or ArgumentException)
        {
            return $"the certificate cannot be read: {error.Message}";
        }
    }

    /// <summary>
    /// Returns when a certificate stops being trusted, or null if it is not trusted now. A chain ends with its earliest expiry. If there
    /// are several valid chains, as after a CA was renewed with the same key, the one that lasts longest counts.
    /// </summary>
    public DateTimeOffset? FindExpiry(X509Certificate2 certificate, X509Certificate2Collection sent)
    {
        List<DateTimeOffset> ends = [];
        foreach (var authority in Certificates)
        {
            try
            {
                if (PathTo(authority, certificate, sent, use: null) is { } path && path.Select(Describe).All(problem => problem is null))
                {
                    ends.Add(path.Min(element => element.Certificate.NotAfter.ToUniversalTime()));
                }
            }
            catch (Exception error) when (error is CryptographicException or ArgumentException)
            {
                // FindProblem reports an unreadable certificate if it matters.
            }
        }

        return ends.Count == 0 ? null : ends.Max();
    }

    /// <summary>Returns the chain from the certificate to the CA, or null if it does not chain to that CA.</summary>
    private static List<X509ChainElement>? PathTo(
        X509Certificate2 authority, X509Certificate2 certificate, X509Certificate2Collection sent, Oid? use)
    {
        using var chain = new X509Chain { ChainPolicy = NoDownloads };

        // Try one CA at a time: if several have the same name, the chain builder may pick the wrong one and fail. Older CA certificates
        // have no key identifier to distinguish them.
        chain.ChainPolicy.CustomTrustStore.Add(authority);
        chain.ChainPolicy.ExtraStore.Add(authority);
        foreach (var other in sent.Where(other => !other.SubjectName.RawData.AsSpan().SequenceEqual(authority.SubjectName.RawData)))
        {
            chain.ChainPolicy.ExtraStore.Add(other);
        }

        if (use is not null)
        {
            chain.ChainPolicy.ApplicationPolicy.Add(use);
        }

        chain.Build(certificate);
        var path = chain.ChainElements.ToList();
        var end = path.FindIndex(element => element.Certificate.RawDataMemory.Span.SequenceEqual(authority.RawDataMemory.Span));
        path = path[..(end + 1)];
        return end < 0 || path.Exists(element => Has(element, X509ChainStatusFlags.NotSignatureValid)) ? null : path;
    }

    private static bool Has(X509ChainElement element, X509ChainStatusFlags flag) =>
        element.ChainElementStatus.Any(status => status.Status.HasFlag(flag));

    /// <summary>Describes the problem with a chain element, or returns null if it is valid.</summary>
    private static string? Describe(X509ChainElement element, int index)
    {
        var certificate = element.Certificate;
        var name = index == 0 ? "the certificate" : $"the CA {Name(certificate.SubjectName)}";
        return Has(element, X509ChainStatusFlags.NotTimeValid)
            ? $"{name} is only valid from {certificate.NotBefore.ToUniversalTime():u} to {certificate.NotAfter.ToUniversalTime():u}"
            : element.ChainElementStatus
                .Where(status => (status.Status & ~Unfinished) != X509ChainStatusFlags.NoError)
                .Select(status => $"{name} is invalid: {status.StatusInformation.Trim()}")
                .FirstOrDefault();
    }

    private string DescribeUnknownIssuer(X509Certificate2 certificate)
    {
        var issuer = Name(certificate.IssuerName);
        var known = Certificates.Select(authority => Name(authority.SubjectName)).Distinct(StringComparer.Ordinal).ToList();
        return known.Contains(issuer)
            ? $"the certificate was issued by a different CA that is also named {issuer}"
            : $"the certificate was issued by {issuer}, but only {string.Join(" or ", known)} is trusted";
    }

    /// <summary>Sanitizes a name, because it is untrusted input that ends up in logs.</summary>
    private static string Name(X500DistinguishedName name) => PlainText.Masked(name.Name);
}
