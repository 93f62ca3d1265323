using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json;
using Comparison.Columns;

namespace Samples.Tests.Comparison;

/// <summary>A member may exit at any moment, including during a response.</summary>
public sealed class ClusterClientTests
{
    [Theory]
    [InlineData("")]
    [InlineData("HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: 100\r\n\r\n{ \"index\":")]
    [InlineData("HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nTransfer-Encoding: chunked\r\n\r\n5\r\n{ \"in")]
    [InlineData("HTTP/1.1 503 Service Unavailable\r\nContent-Length: 0\r\n\r\n")]
    public async Task An_incomplete_response_counts_as_no_response(string answer)
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        using var stop = new CancellationTokenSource();
        var serving = ServeAsync(listener, Encoding.ASCII.GetBytes(answer), stop.Token);

        // Without a timeout, only the response can end the call.
        Assert.Null(await ReadStatusAsync(listener, Timeout.InfiniteTimeSpan));

        Assert.False(serving.IsCompleted);
        await stop.CancelAsync();

        // An accept that is cancelled as it starts throws a SocketException.
        Assert.True(await Record.ExceptionAsync(() => serving) is OperationCanceledException or SocketException);
    }

    [Fact]
    public async Task A_timeout_counts_as_no_response()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();

        Assert.Null(await ReadStatusAsync(listener, TimeSpan.FromMilliseconds(50)));
    }

    private static async Task<JsonElement?> ReadStatusAsync(TcpListener listener, TimeSpan timeout)
    {
        using var http = new HttpClient { Timeout = Timeout.InfiniteTimeSpan };
        var member = new Uri($"http://{listener.LocalEndpoint}");
        return await ClusterClient.ReadStatusAsync(http, member, timeout, TestContext.Current.CancellationToken);
    }

    /// <summary>Reads each request, sends part of a response, and closes the connection. HttpClient retries an empty response.</summary>
    private static async Task ServeAsync(TcpListener listener, byte[] answer, CancellationToken cancellationToken)
    {
        while (true)
        {
            using var client = await listener.AcceptTcpClientAsync(cancellationToken);
            var stream = client.GetStream();
            await stream.ReadAtLeastAsync(new byte[1_024], 1, cancellationToken: cancellationToken);
            await stream.WriteAsync(answer, cancellationToken);
        }
    }
}
