using System.Globalization;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Threading.Channels;

namespace Failover.Tests.Administration;

/// <summary>Responds to each request on a loopback port with the next prepared response, and records the requests.</summary>
internal sealed class CannedServer : IAsyncDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly Channel<string> _received = Channel.CreateUnbounded<string>();
    private readonly Queue<string> _responses;
    private readonly X509Certificate2? _certificate;
    private readonly CancellationTokenSource _stopping = new();
    private readonly Task _serving;

    public CannedServer(X509Certificate2? certificate, params string[] responses)
    {
        _responses = new Queue<string>(responses);
        _certificate = certificate;
        _listener.Start();
        _serving = ServeAsync();
    }

    public string Authority => _listener.LocalEndpoint.ToString()!;

    /// <summary>Whether the connection stays open after the response, so that an incomplete body stalls.</summary>
    public bool KeepsConnection { get; init; }

    /// <summary>The next connection's request; empty if the connection closed before anything was sent.</summary>
    public async Task<string> NextAsync() => await _received.Reader.ReadAsync(TestContext.Current.CancellationToken);

    public bool HasReceived => _received.Reader.TryPeek(out _);

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await _serving;
        _listener.Dispose();
        _stopping.Dispose();
    }

    private async Task ServeAsync()
    {
        try
        {
            while (true)
            {
                using var client = await _listener.AcceptTcpClientAsync(_stopping.Token);
                await RespondAsync(client);
            }
        }
        catch (Exception error) when (_stopping.IsCancellationRequested && error is OperationCanceledException or SocketException)
        {
            // The server is stopping. An accept that is cancelled as it starts throws a SocketException.
        }
    }

    private async Task RespondAsync(TcpClient client)
    {
        try
        {
            Stream stream = client.GetStream();
            if (_certificate is not null)
            {
                var secure = new SslStream(stream);
                await secure.AuthenticateAsServerAsync(_certificate);
                stream = secure;
            }

            var request = await ReadAsync(stream);
            _received.Writer.TryWrite(request);
            if (request.Length > 0)
            {
                await stream.WriteAsync(Encoding.ASCII.GetBytes($"HTTP/1.1 {_responses.Dequeue()}"));
                if (KeepsConnection)
                {
                    await stream.CopyToAsync(Stream.Null, _stopping.Token);
                }
            }
        }
        catch (Exception error) when (error is IOException or System.Security.Authentication.AuthenticationException)
        {
            // The client did not trust the certificate, or disconnected.
            _received.Writer.TryWrite("");
        }
    }

    private static async Task<string> ReadAsync(Stream stream)
    {
        var text = "";
        var buffer = new byte[4_096];
        while (!IsWhole(text) && await stream.ReadAsync(buffer) is > 0 and var count)
        {
            text += Encoding.UTF8.GetString(buffer, 0, count);
        }

        return text;
    }

    private static bool IsWhole(string text)
    {
        const string length = "Content-Length: ";
        var end = text.IndexOf("\r\n\r\n", StringComparison.Ordinal);
        var at = text.IndexOf(length, StringComparison.Ordinal);
        return end >= 0
            && (at < 0 || text.Length - end - 4 >= int.Parse(text[(at + length.Length)..].Split('\r')[0], CultureInfo.InvariantCulture));
    }
}
