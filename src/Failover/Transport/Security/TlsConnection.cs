using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Failover.Shared;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;

namespace Failover.Transport;

/// <summary>A TLS connection layered over another connection.</summary>
/// <remarks>
/// The pumps wait for the handshake, so the caller may write immediately. A failed handshake surfaces on the next read, like any other
/// failure.
/// </remarks>
internal sealed class TlsConnection : PumpedConnection
{
    /// <summary>Large enough for a whole TLS record.</summary>
    private const int MinReceiveBytes = 16 * 1024;

    /// <summary>TLS 1.3, or 1.2 if the operating system lacks it. On macOS, .NET uses 1.2.</summary>
    private static readonly SslProtocols Protocols =
        OperatingSystem.IsMacOS() ? SslProtocols.Tls12 : SslProtocols.Tls12 | SslProtocols.Tls13;

    private readonly ConnectionContext _inner;
    private readonly Credentials _credentials;
    private readonly Func<X509Certificate2, string?>? _judge;
    private readonly SslStream _stream;

    /// <param name="inner">The connection to encrypt. This instance owns it.</param>
    /// <param name="credentials">The local certificate and the trusted CAs.</param>
    /// <param name="judge">
    /// For a client, returns why a valid certificate does not identify the expected peer, or null. Null for a server, because the peer has
    /// not identified itself yet.
    /// </param>
    /// <param name="timeProvider">Times the drain on disposal.</param>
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

    /// <summary>Completes or fails with the TLS handshake.</summary>
    public Task Handshake { get; }

    /// <summary>The peer's certificate, once the handshake is over.</summary>
    public X509Certificate2? PeerCertificate { get; private set; }

    /// <summary>
    /// Why the peer's certificate is invalid, or null. A server still reads such a peer's request, so that it can return the reason.
    /// </summary>
    public string? CertificateProblem { get; private set; }

    protected override Task Opening => Handshake;

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync().ConfigureAwait(false);
        await _stream.DisposeAsync().ConfigureAwait(false);
    }

    protected override ValueTask<int> ReceiveAsync(Memory<byte> buffer) => _stream.ReadAsync(buffer);

    protected override ValueTask SendAsync(ReadOnlyMemory<byte> bytes) => _stream.WriteAsync(bytes);

    /// <summary>
    /// Closes the inner connection's output without sending close_notify, because sending it during a concurrent read would corrupt process
    /// memory. It is not needed: frames are length-prefixed, and members announce their departure.
    /// </summary>
    protected override ValueTask EndAsync() => _inner.Transport.Output.CompleteAsync();

    protected override void Reset(ConnectionAbortedException reason) => _inner.Abort(reason);

    protected override ValueTask CloseAsync() => _inner.DisposeAsync();

    protected override Exception Explain(Exception exception) => exception switch
    {
        AuthenticationException when CertificateProblem is { } problem => new HandshakeException(problem, ResponseCode.WrongCertificate),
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
