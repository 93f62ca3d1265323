using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Failover.Shared;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;

namespace Failover.Transport;

/// <summary>An encrypted connection over another one.</summary>
/// <remarks>
/// The handshake runs in the pumps: who opens a connection may write at once, and learns of a failed handshake when it reads, as of every
/// other failure.
/// </remarks>
internal sealed class TlsConnection : PumpedConnection
{
    /// <summary>Room for a whole record of TLS.</summary>
    private const int MinReceiveBytes = 16 * 1024;

    /// <summary>TLS 1.3, and 1.2 where a system has no newer one. On macOS .NET speaks 1.2.</summary>
    private static readonly SslProtocols Protocols =
        OperatingSystem.IsMacOS() ? SslProtocols.Tls12 : SslProtocols.Tls12 | SslProtocols.Tls13;

    private readonly ConnectionContext _inner;
    private readonly Credentials _credentials;
    private readonly Func<X509Certificate2, string?>? _judge;
    private readonly SslStream _stream;

    /// <param name="inner">The connection to encrypt; owned by this one.</param>
    /// <param name="credentials">What this side proves itself with, and whom it believes.</param>
    /// <param name="judge">
    /// As a client: says why a certificate that is valid is not the wanted peer's, or null. As a server null: the peer has yet to say who
    /// it is.
    /// </param>
    /// <param name="timeProvider">Bounds the draining at disposal.</param>
    public TlsConnection(
        ConnectionContext inner,
        Credentials credentials,
        Func<X509Certificate2, string?>? judge,
        TimeProvider timeProvider)
        : base(inner.LocalEndPoint, inner.RemoteEndPoint, MinReceiveBytes, timeProvider)
    {
        _inner = inner;
        _credentials = credentials;
        _judge = judge;
        Features.Set(inner.Features.Get<IConnectionSocketFeature>());
        _stream = new SslStream(new PipeStream(inner.Transport), leaveInnerStreamOpen: false);
        Handshake = judge is null ? AcceptAsync() : ConnectAsync();
        Start();
    }

    /// <summary>Completes with the handshake, and fails with it.</summary>
    public Task Handshake { get; }

    /// <summary>The peer's certificate, once the handshake is over.</summary>
    public X509Certificate2? PeerCertificate { get; private set; }

    /// <summary>
    /// Why the peer's certificate proves nothing; null when it is good. A server lets such a peer ask, so that it can be told.
    /// </summary>
    public string? CertificateProblem { get; private set; }

    protected override Task Opening => Handshake;

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        await _stream.DisposeAsync();
    }

    protected override ValueTask<int> ReceiveAsync(Memory<byte> buffer) => _stream.ReadAsync(buffer);

    protected override ValueTask SendAsync(ReadOnlyMemory<byte> bytes) => _stream.WriteAsync(bytes);

    /// <summary>
    /// Ends the connection below, which the peer sees as the end of this one. TLS has a message for it, too; but to make that while the
    /// other loop reads would damage the memory of the process. Frames have lengths and members say goodbye, so nobody needs it.
    /// </summary>
    protected override ValueTask EndAsync() => _inner.Transport.Output.CompleteAsync();

    protected override void Reset(ConnectionAbortedException reason) => _inner.Abort(reason);

    protected override ValueTask CloseAsync() => _inner.DisposeAsync();

    protected override Exception Explain(Exception exception) => exception switch
    {
        AuthenticationException when CertificateProblem is { } problem => new HandshakeException(problem, AnswerCode.WrongCertificate),
        AuthenticationException => new HandshakeException($"the TLS handshake failed: {exception.Message}"),
        _ => base.Explain(exception),
    };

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
            ? _credentials.Authorities.FindProblem(peer, chain?.ChainPolicy.ExtraStore ?? []) ?? _judge?.Invoke(peer)
            : "it sent no certificate";
        return _judge is null || CertificateProblem is null;
    }
}
