using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Failover.Transport;

namespace Failover.Cli.Http;

/// <summary>Creates the HTTP handler for connections to members.</summary>
internal static class HandlerFactory
{
    private static readonly TimeSpan DefaultConnectTimeout = TimeSpan.FromSeconds(3);

    private static readonly Oid ServerAuthentication = new("1.3.6.1.5.5.7.3.1");

    public static HttpMessageHandler Create(HandlerSettings settings)
    {
        var handler = new SocketsHttpHandler
        {
            // A redirect could send the token to an arbitrary host.
            AllowAutoRedirect = false,
            UseCookies = false,
            Proxy = SystemProxy.Instance,
            ConnectTimeout = settings.ConnectTimeout ?? DefaultConnectTimeout,
            ConnectCallback = ConnectAsync,
            SslOptions = { CertificateChainPolicy = SystemAuthorities.WithoutDownloads, RemoteCertificateValidationCallback = TrustSystem },
        };

        if (settings.CertificateFile is { } certificate)
        {
            handler.SslOptions.ClientCertificateContext = LoadCertificate(certificate, settings.KeyFile);
        }

        if (settings.AuthorityFile is { } authority)
        {
            handler.SslOptions.CertificateChainPolicy = TrustedAuthorities.NoDownloads;
            handler.SslOptions.RemoteCertificateValidationCallback = TrustOnly(authority);
        }

        return handler;
    }

    /// <summary>Connects with TCP keep-alives, which detect a dead host while an event stream is idle.</summary>
    private static async ValueTask<Stream> ConnectAsync(SocketsHttpConnectionContext context, CancellationToken cancellationToken)
    {
        var socket = await OpenSocketAsync(context.DnsEndPoint, cancellationToken);
        try
        {
            EnableKeepAlive(socket);

            // .NET 11's HttpClient reads this next, and does not wrap the exception if the connection was already reset.
            _ = socket.RemoteEndPoint;
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    /// <summary>
    /// Windows repeats a refused connection for two seconds, and <c>localhost</c> has two addresses. The cluster port's way to connect
    /// avoids both delays. It does not retransmit a lost SYN on Windows, so it is used only for loopback.
    /// </summary>
    private static async ValueTask<Socket> OpenSocketAsync(DnsEndPoint server, CancellationToken cancellationToken)
    {
        if (string.Equals(server.Host, "localhost", StringComparison.OrdinalIgnoreCase))
        {
            return await new TcpClusterNetwork(TimeProvider.System).ConnectSocketAsync(server, cancellationToken);
        }

        if (IPAddress.TryParse(server.Host, out var address) && IPAddress.IsLoopback(address))
        {
            var loopback = new IPEndPoint(address, server.Port);
            return await new TcpClusterNetwork(TimeProvider.System).ConnectSocketAsync(loopback, cancellationToken);
        }

        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(server, cancellationToken);
            return socket;
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    private static void EnableKeepAlive(Socket socket)
    {
        try
        {
            socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, true);
            socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveTime, 5);
            socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveInterval, 2);
            socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveRetryCount, 3);
        }
        catch (SocketException)
        {
            // Older versions of Windows lack some of these options. The connection works with the system's defaults.
        }
    }

    private static SslStreamCertificateContext LoadCertificate(string file, string? keyFile)
    {
        try
        {
            var (certificate, others) = CertificateFiles.ReadWithKey(file, keyFile, password: null);
            return SslStreamCertificateContext.Create(certificate, others, offline: true);
        }
        catch (CertificateFileException error)
        {
            var wrong = error.Part == CertificatePart.Certificate ? file : keyFile ?? file;
            throw CliException.Usage(
                $"The client certificate cannot be read: {KeyText.Hide(wrong)}: {error.Message}",
                "--cert must be a PEM file with the certificate, and --key a PEM file with its unencrypted private key.",
                $"With a client certificate, pass the key of a group's election with {GroupKeyOption.Name}.");
        }
    }

    /// <summary>Applies the system's verdict. It throws instead of returning false, so that the error names the cause.</summary>
    private static bool TrustSystem(object sender, X509Certificate? certificate, X509Chain? chain, SslPolicyErrors errors)
    {
        if (errors == SslPolicyErrors.None || certificate is null || chain is null)
        {
            return errors == SslPolicyErrors.None;
        }

        const X509ChainStatusFlags UnknownIssuer = X509ChainStatusFlags.PartialChain | X509ChainStatusFlags.UntrustedRoot;
        if (chain.ChainStatus.Any(status => (status.Status & UnknownIssuer) != X509ChainStatusFlags.NoError))
        {
            throw new AuthenticationException(
                $"the certificate was issued by {PlainText.Masked(certificate.Issuer)}, which this machine does not trust. " +
                "Pass the CA certificate with --cacert or FAILOVER_CACERT");
        }

        if (errors.HasFlag(SslPolicyErrors.RemoteCertificateNameMismatch))
        {
            throw new AuthenticationException("the certificate is for another host");
        }

        throw new AuthenticationException(
            $"the certificate is not valid: {string.Join(", ", chain.ChainStatus.Select(status => status.StatusInformation.Trim()))}");
    }

    private static RemoteCertificateValidationCallback TrustOnly(string file)
    {
        TrustedAuthorities authorities;
        try
        {
            authorities = new TrustedAuthorities(CertificateFiles.ReadAll(file));
        }
        catch (CertificateFileException error)
        {
            throw CliException.Usage(
                $"The certificate authority cannot be read: {KeyText.Hide(file)}: {error.Message}", "--cacert needs a PEM file.");
        }

        return (_, certificate, chain, errors) =>
        {
            if (certificate is not X509Certificate2 server)
            {
                return false;
            }

            var problem = errors.HasFlag(SslPolicyErrors.RemoteCertificateNameMismatch)
                ? "the certificate is for another host"
                : authorities.FindProblem(server, chain?.ChainPolicy.ExtraStore ?? [], ServerAuthentication);
            return problem is null ? true : throw new AuthenticationException(problem);
        };
    }
}
