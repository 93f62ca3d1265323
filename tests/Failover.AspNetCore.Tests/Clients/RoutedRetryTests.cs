using System.IO.Pipelines;
using System.Net;
using System.Net.Sockets;
using System.Net.WebSockets;
using System.Text;
using System.Threading.Channels;
using Failover.AspNetCore.Clients;
using Failover.AspNetCore.Tests.Support;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace Failover.AspNetCore.Tests.Clients;

/// <summary>A request is retried, with the same bytes, exactly if it was certainly not processed.</summary>
public sealed class RoutedRetryTests : RoutingTestBase
{
    private const string DeadHost = "http://127.0.0.1:1";

    [Theory]
    [InlineData("json")]
    [InlineData("stream")]
    [InlineData("multipart")]
    public async Task A_body_that_can_be_read_only_once_is_resent_with_the_same_bytes(string kind)
    {
        var successor = await EchoAsync();
        Election.ElectOther("n2", await FormerLeaderAsync(successor));
        var numbers = Channel.CreateUnbounded<int>();
        Assert.True(numbers.Writer.TryWrite(1) && numbers.Writer.TryWrite(2) && numbers.Writer.TryComplete());
        using HttpContent content = kind switch
        {
            "json" => JsonContent.Create(numbers.Reader.ReadAllAsync(Cancel)),
            "stream" => ReadOnce("[1,2]"u8.ToArray()),
            _ => new MultipartContent { JsonContent.Create(numbers.Reader.ReadAllAsync(Cancel)) },
        };

        var response = PostAsync(CreateClient(), content: content);
        await Received;
        Election.ElectOther("n3", successor);

        Assert.Contains("[1,2]", await response, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_body_that_is_too_long_to_keep_arrives_whole_but_is_not_resent()
    {
        var (body, lengths) = (new byte[2 * RecordedBody.MaxLength], new List<long>());
        Election.ElectOther("n2", await ServeAsync(async context =>
        {
            using var received = new MemoryStream();
            await context.Request.Body.CopyToAsync(received, Cancel);
            lengths.Add(received.Length);
            context.Response.StatusCode = 421;
        }));

        using var response = await CreateClient().PostAsync("/a", ReadOnce(body), Cancel);

        Assert.Equal(HttpStatusCode.MisdirectedRequest, response.StatusCode);
        Assert.Equal([body.Length], lengths);
    }

    [Fact]
    public async Task A_body_that_fails_to_serialize_fails_its_request()
    {
        Election.ElectOther("n2", await EchoAsync());
        var numbers = Channel.CreateUnbounded<int>();
        numbers.Writer.Complete(new FormatException("broken"));

        await Assert.ThrowsAsync<FormatException>(
            () => PostAsync(CreateClient(), content: JsonContent.Create(numbers.Reader.ReadAllAsync(Cancel))));
    }

    [Theory]
    [InlineData("GET", false)]
    [InlineData("HEAD", false)]
    [InlineData("POST", false)]
    [InlineData("POST", true)]
    public async Task A_request_without_a_body_is_not_repeated_after_the_leader_received_it(string method, bool expectsContinue)
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        Election.ElectOther("n2", $"http://{listener.LocalEndpoint}");
        using var request = new HttpRequestMessage(new HttpMethod(method), "/a") { Headers = { ExpectContinue = expectsContinue } };

        var response = CreateClient().SendAsync(request, Cancel);
        using (var connection = await listener.AcceptTcpClientAsync(Cancel))
        {
            using var reader = new StreamReader(connection.GetStream(), Encoding.ASCII);
            while (await reader.ReadLineAsync(Cancel) is { Length: > 0 })
            {
            }
        }

        var error = await Assert.ThrowsAsync<HttpRequestException>(response.SoonAsync);
        Assert.Equal(HttpRequestError.ResponseEnded, error.HttpRequestError);
        Assert.False(listener.Pending());
        Assert.Null(request.Content);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_request_that_never_had_a_connection_goes_to_the_successor(bool hasConnectTimeout)
    {
        Election.ElectOther("n2", DeadHost);
        var primary = CreateHandler(hasConnectTimeout ? new TaskCompletionSource() : Arrival);
        primary.ConnectTimeout = hasConnectTimeout ? TimeSpan.FromMilliseconds(200) : Timeout.InfiniteTimeSpan;
        Services.AddHttpClient("orders").ConfigurePrimaryHttpMessageHandler(() => new FailureObserver(Arrival, primary));

        var response = CreateClient().GetStringAsync("/a", Cancel);
        await Received;
        Election.Revoke(VacancyCause.LeaseExpired);
        Election.ElectOther("n3", await EchoAsync());

        Assert.Equal("/a Bearer secret ", await response);
    }

    [Fact]
    public async Task A_failed_TLS_handshake_is_retried()
    {
        var plain = await EchoAsync();
        Election.ElectOther("n2", plain.Replace("http:", "https:", StringComparison.Ordinal));
        Services.AddHttpClient("orders").ConfigurePrimaryHttpMessageHandler(() => new FailureObserver(Arrival));

        var response = PostAsync(CreateClient());
        await Received;
        Election.ElectOther("n3", plain);

        Assert.Equal("/a Bearer secret body", await response);
    }

    [Theory]
    [InlineData(false, "was not processed: after 120 s (MaxWait), the leader, n2, is unreachable")]
    [InlineData(true, "cannot reach the voters to learn whether it was replaced. It may have processed the request.")]
    public async Task Without_the_voters_a_request_to_a_silent_leader_ends_after_MaxWait(bool connects, string expected)
    {
        var (time, operations) = (new FakeTimeProvider(), new FakeOperations());
        operations.Change(status => status with { HasSession = false });
        Services.AddSingleton<TimeProvider>(time).AddSingleton<IFailoverOperations>(operations);
        Services.AddHttpClient("orders").ConfigurePrimaryHttpMessageHandler(() => CreateHandler(Arrival));
        Election.ElectOther("n2", connects ? await ServeAsync(FreezeAsync) : DeadHost);

        var response = PostAsync(CreateClient());
        await Received;
        time.Advance(TimeSpan.FromMinutes(2));

        Assert.Contains(expected, (await Assert.ThrowsAsync<HttpRequestException>(response.SoonAsync)).Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_slow_response_of_the_current_leader_is_not_limited_by_MaxWait()
    {
        var (time, finish) = (new FakeTimeProvider(), new TaskCompletionSource());
        Services.AddSingleton<TimeProvider>(time).AddSingleton<IFailoverOperations>(new FakeOperations());
        Election.ElectOther("n2", await ServeAsync(_ =>
        {
            Arrival.SetResult();
            return finish.Task;
        }));

        var response = PostAsync(CreateClient());
        await Received;
        time.Advance(TimeSpan.FromMinutes(10));
        finish.SetResult();

        Assert.Equal("", await response);
    }

    [Fact]
    public async Task A_WebSocket_connects_to_the_leader()
    {
        Election.ElectOther("n2", await OwnAsync(LocalServer.StartAsync(app => app.UseWebSockets().Run(async context =>
        {
            using var accepted = await context.WebSockets.AcceptWebSocketAsync();
            await accepted.CloseAsync(WebSocketCloseStatus.NormalClosure, "n2", context.RequestAborted);
        }))));
        using var socket = new ClientWebSocket();

        await socket.ConnectAsync(new Uri("ws://orders.invalid/a"), CreateClient(), Cancel);

        Assert.Equal("n2", (await socket.ReceiveAsync(new ArraySegment<byte>(new byte[1]), Cancel)).CloseStatusDescription);
    }

    private static StreamContent ReadOnce(byte[] body) => new(PipeReader.Create(new MemoryStream(body)).AsStream());

    /// <summary>A handler whose connection attempts to <see cref="DeadHost"/> get no response.</summary>
    private static SocketsHttpHandler CreateHandler(TaskCompletionSource connecting) => new()
    {
        ConnectCallback = async (context, cancellation) =>
        {
            if (context.DnsEndPoint.Port == new Uri(DeadHost).Port)
            {
                connecting.TrySetResult();
                await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, cancellation);
            }

            var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
            await socket.ConnectAsync(context.DnsEndPoint, cancellation);
            return new NetworkStream(socket, ownsSocket: true);
        },
    };
}
