using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Failover.Shared;

namespace Failover.Transport;

/// <summary>An <see cref="SslStream"/> over another connection. Reads and writes wait for the handshake, and fail with its error.</summary>
internal sealed class TlsConnection : Connection
{
    /// <summary>Large enough for a whole TLS record.</summary>
    private const int BufferBytes = 16 * 1024;

    /// <summary>TLS 1.3, or 1.2 if the operating system lacks it. On macOS, .NET uses 1.2.</summary>
    private static readonly SslProtocols Protocols =
        OperatingSystem.IsMacOS() ? SslProtocols.Tls12 : SslProtocols.Tls12 | SslProtocols.Tls13;

    private readonly Connection _inner;
    private readonly Credentials _credentials;
    private readonly Func<X509Certificate2, string?>? _findProblem;
    private readonly SslStream _stream;
    private readonly Task _handshake;

    /// <param name="inner">The connection to encrypt. This instance owns it.</param>
    /// <param name="credentials">The local certificate and the trusted CAs.</param>
    /// <param name="findProblem">
    /// For a client, returns why a valid certificate does not identify the expected peer, or null. Null for a server, because the peer has
    /// not identified itself yet.
    /// </param>
    /// <param name="onNoTls">Called if the peer fails the handshake for a reason other than its certificate.</param>
    public TlsConnection(Connection inner, Credentials credentials, Func<X509Certificate2, string?>? findProblem, Action? onNoTls = null)
        : base(inner.LocalEndPoint, inner.RemoteEndPoint)
    {
        _inner = inner;
        _credentials = credentials;
        _findProblem = findProblem;
        _stream = new SslStream(inner, leaveInnerStreamOpen: false);
        _handshake = AuthenticateAsync(onNoTls);
        StartReceiving(BufferBytes, _handshake);
    }

    /// <summary>The peer's certificate, once the handshake is over.</summary>
    public X509Certificate2? PeerCertificate { get; private set; }

    /// <summary>
    /// Why the peer's certificate is invalid, or null. A server still reads such a peer's request, so that it can return the reason.
    /// </summary>
    public string? CertificateProblem { get; private set; }

    public override Socket? Socket => _inner.Socket;

    public override bool LacksReaderThread => _inner.LacksReaderThread;

    public override void SetReaderPriority(ReaderPriority priority) => _inner.SetReaderPriority(priority);

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync().ConfigureAwait(false);
        await _stream.DisposeAsync().ConfigureAwait(false);
    }

    protected override ValueTask<int> ReceiveAsync(Memory<byte> buffer) => _stream.ReadAsync(buffer);

    protected override async ValueTask SendAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancellationToken)
    {
        await _handshake.WaitAsync(cancellationToken).ConfigureAwait(false);
        await _stream.WriteAsync(bytes, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>
    /// Closes the inner connection's output without sending close_notify, because sending it during a concurrent read would corrupt process
    /// memory. It is not needed: frames are length-prefixed, and members announce their departure.
    /// </summary>
    protected override void ShutdownOutput() => _inner.CompleteOutput();

    protected override void CloseTransport(string? abortReason)
    {
        if (abortReason is null)
        {
            _inner.Dispose();
        }
        else
        {
            _inner.Abort(abortReason);
        }
    }

    private async Task AuthenticateAsync(Action? onNoTls)
    {
        try
        {
            await (_findProblem is null ? AcceptAsync() : ConnectAsync()).ConfigureAwait(false);
        }
        catch (AuthenticationException) when (CertificateProblem is { } problem)
        {
            throw new HandshakeException(problem, ResponseCode.WrongCertificate);
        }
        catch (AuthenticationException exception)
        {
            onNoTls?.Invoke();

            // The outer message is often only "see inner exception".
            throw new HandshakeException($"the TLS handshake failed: {exception.GetBaseException().Message}");
        }
        catch (Exception exception) when (exception is not ClosedLocallyException && !IsClosedLocally && CertificateProblem is null)
        {
            onNoTls?.Invoke();
            throw;
        }
    }

    private Task ConnectAsync() => _stream.AuthenticateAsClientAsync(new SslClientAuthenticationOptions
    {
        TargetHost = "", // No SNI: it would send the name in clear text, and no member needs it.
        ClientCertificateContext = _credentials.Context,
        EnabledSslProtocols = Protocols,
        AllowTlsResume = false, // Every connection must authenticate with the current certificates.
        CertificateChainPolicy = TrustedAuthorities.NoDownloads,
        RemoteCertificateValidationCallback = Validate,
    });

    private Task AcceptAsync() => _stream.AuthenticateAsServerAsync(new SslServerAuthenticationOptions
    {
        ServerCertificateContext = _credentials.Context,
        ClientCertificateRequired = true,
        EnabledSslProtocols = Protocols,
        AllowTlsResume = false,
        CertificateChainPolicy = TrustedAuthorities.NoDownloads,
        RemoteCertificateValidationCallback = Validate,
    });

    private bool Validate(object sender, X509Certificate? certificate, X509Chain? chain, SslPolicyErrors errors)
    {
        PeerCertificate = certificate as X509Certificate2;
        CertificateProblem = PeerCertificate is { } peer
            ? _credentials.Authorities.FindProblem(peer, chain?.ChainPolicy.ExtraStore ?? []) ?? _findProblem?.Invoke(peer)
            : "it sent no certificate";
        return _findProblem is null || CertificateProblem is null;
    }
}
