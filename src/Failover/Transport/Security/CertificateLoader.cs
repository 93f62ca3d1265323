using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Failover.Shared;

namespace Failover.Transport;

/// <summary>Loads the configured certificates and validates them as the other members will.</summary>
internal sealed class CertificateLoader(TlsOptions options, Func<X509Certificate2, string?> findProblem)
{
    private const string Certificate = "Tls:Certificate";

    /// <exception cref="CredentialsException">The certificates cannot be used.</exception>
    public Credentials Load()
    {
        var credentials = options.CertificateSource is null ? LoadFiles() : LoadFromCode();
        var problem = credentials.Authorities.FindProblem(credentials.Certificate, credentials.Intermediates)
            ?? findProblem(credentials.Certificate);
        return problem is null
            ? credentials
            : throw new CredentialsException(Certificate, options.Certificate, $"the other members would reject it: {problem}.");
    }

    private Credentials LoadFiles()
    {
        try
        {
            var (certificate, others) = CertificateFiles.ReadWithKey(options.Certificate!, options.Key, options.Password);
            return new Credentials(certificate, others, ReadAuthorities());
        }
        catch (CertificateFileException error)
        {
            throw error.Part switch
            {
                CertificatePart.Key => new CredentialsException("Tls:Key", options.Key, error.Message, error),
                CertificatePart.Password => new CredentialsException(
                    "Tls:Password", string.IsNullOrEmpty(options.Password) ? null : "***", error.Message, error),
                _ => new CredentialsException(Certificate, options.Certificate, error.Message, error),
            };
        }
        catch (Exception error) when (error is CryptographicException or NotSupportedException)
        {
            throw new CredentialsException(Certificate, options.Certificate, $"cannot be used for TLS: {error.Message}", error);
        }
    }

    private X509Certificate2Collection ReadAuthorities()
    {
        try
        {
            return CertificateFiles.ReadAll(options.Authority!);
        }
        catch (CertificateFileException error)
        {
            throw new CredentialsException("Tls:Authority", options.Authority, error.Message, error);
        }
    }

    private Credentials LoadFromCode()
    {
        try
        {
            return new Credentials(options.CertificateSource!(), [], options.AuthoritySource!());
        }
        catch (Exception error)
        {
            throw new CredentialsException(Certificate, "(from code)", error.Message, error);
        }
    }
}
