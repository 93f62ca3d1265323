using System.Net.Security;
using Microsoft.AspNetCore.Server.Kestrel.Https;

namespace Failover.Cli.Serving;

/// <summary>Serves HTTPS with a certificate from files, by default the member's own, and reloads it when they change.</summary>
internal sealed class MemberCertificate(TlsOptions tls, TimeProvider clock)
{
    private static readonly TimeSpan Period = TimeSpan.FromMinutes(1);

    private readonly Lock _gate = new();
    private SslStreamCertificateContext _current = Read(tls);
    private long _readAt = clock.GetTimestamp();

    private SslStreamCertificateContext Current
    {
        get
        {
            lock (_gate)
            {
                if (clock.GetElapsedTime(_readAt) >= Period)
                {
                    _readAt = clock.GetTimestamp();
                    try
                    {
                        _current = Read(tls);
                    }
                    catch (CertificateFileException)
                    {
                        // The files are being replaced or are invalid, so keep the old certificate. The member logs errors in its own
                        // files.
                    }
                }

                return _current;
            }
        }
    }

    public void Serve(HttpsConnectionAdapterOptions https)
    {
        // Kestrel requires a certificate or a selector, but only the context includes the intermediate certificates.
        https.ServerCertificateSelector = (_, _) => Current.TargetCertificate;
        https.OnAuthenticate = (_, connection) =>
        {
            connection.ServerCertificateSelectionCallback = null;
            connection.ServerCertificateContext = Current;
        };
    }

    private static SslStreamCertificateContext Read(TlsOptions tls)
    {
        var (certificate, others) = CertificateFiles.ReadWithKey(tls.Certificate!, tls.Key, tls.Password);
        return SslStreamCertificateContext.Create(certificate, others, offline: true);
    }
}
