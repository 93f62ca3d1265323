using System.IO.Pipelines;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Failover.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace Failover.AspNetCore.Tests.Clients;

/// <summary>Real HTTP servers, in an election that the test controls.</summary>
public sealed class RouteToLeaderTests : IAsyncDisposable
{
    private readonly FakeElection _election = new("orders");
    private readonly ServiceCollection _services = [];
    private readonly List<IAsyncDisposable> _owned = [];
    private readonly TaskCompletionSource _received = new(TaskCreationOptions.RunContinuationsAsynchronously);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private Task Received => _received.Task.WaitAsync(TimeSpan.FromMinutes(1), Cancel);

    public async ValueTask DisposeAsync()
    {
        foreach (var owned in _owned)
        {
            await owned.DisposeAsync();
        }
    }

    [Theory]
    [InlineData("", "a%20b?c=%2F", "/a%20b?c=%2F")]
    [InlineData("/base/", "/a", "/base/a")]
    [InlineData("", "http://other.invalid//a", "//a")]
    public async Task A_request_waits_for_a_leader_and_keeps_its_path_credentials_and_body(string basePath, string uri, string path)
    {
        var response = PostAsync(CreateClient(), uri);
        _election.ElectOther("n2", await EchoAsync() + basePath);

        Assert.Equal($"{path} Bearer secret body", await response);
    }

    [Fact]
    public async Task Synchronous_requests_are_routed()
    {
        _election.ElectOther("n2", await EchoAsync());

        using var response = CreateClient().Send(new HttpRequestMessage(HttpMethod.Get, "/a"), Cancel);

        Assert.Equal("/a Bearer secret ", await response.Content.ReadAsStringAsync(Cancel));
        Assert.Equal("text/plain", response.Content.Headers.ContentType?.MediaType);
    }

    [Fact]
    public async Task A_refused_connection_is_retried_at_the_successor()
    {
        using var closed = new ReservedPort();
        _election.ElectOther("n2", $"http://127.0.0.1:{closed.Number}");
        _services.AddHttpClient("orders").ConfigurePrimaryHttpMessageHandler(() => new FailureObserver(_received));

        var response = PostAsync(CreateClient());
        await Received;
        _election.ElectOther("n3", await EchoAsync());

        Assert.Equal("/a Bearer secret body", await response);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_former_leader_does_not_redirect_so_the_retry_keeps_its_credentials(bool isStream)
    {
        var successor = await EchoAsync();
        _election.ElectOther("n2", await FormerLeaderAsync(successor));

        var response = PostAsync(CreateClient(), content: isStream ? new StreamContent(new MemoryStream("body"u8.ToArray())) : null);
        await Received;
        _election.ElectOther("n3", successor);

        Assert.Equal("/a Bearer secret body", await response);
    }

    [Fact]
    public async Task A_body_that_cannot_be_read_again_is_not_resent()
    {
        _election.ElectOther("n2", await FormerLeaderAsync("http://n3.invalid"));
        var once = PipeReader.Create(new MemoryStream("body"u8.ToArray())).AsStream();

        using var response = await CreateClient().PostAsync("/a", new StreamContent(once), Cancel);

        Assert.Equal(HttpStatusCode.MisdirectedRequest, response.StatusCode);
    }

    [Fact]
    public async Task A_request_without_a_body_is_not_repeated_after_the_leader_received_it()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        _election.ElectOther("n2", $"http://{listener.LocalEndpoint}");

        var response = CreateClient().PostAsync("/a", null, Cancel);
        using (var connection = await listener.AcceptTcpClientAsync(Cancel))
        {
            using var reader = new StreamReader(connection.GetStream(), Encoding.ASCII);
            while (await reader.ReadLineAsync(Cancel) is { Length: > 0 })
            {
            }
        }

        Assert.Equal(HttpRequestError.ResponseEnded, (await Assert.ThrowsAsync<HttpRequestException>(() => response)).HttpRequestError);
        Assert.False(listener.Pending());
    }

    [Theory]
    [InlineData(VacancyCause.LeaseExpired)]
    [InlineData(VacancyCause.Operator)]
    public async Task A_request_to_a_frozen_leader_fails_and_is_not_repeated(VacancyCause cause)
    {
        // Only an immediate cancellation can end the request, because this clock stands still.
        _services.AddSingleton<TimeProvider>(new FakeTimeProvider());
        _election.ElectOther("n2", await ServeAsync(FreezeAsync));
        var client = CreateClient();

        var response = PostAsync(client);
        await Received;
        _election.Revoke(cause);
        _election.ElectOther("n3", await EchoAsync());

        var error = await Assert.ThrowsAsync<HttpRequestException>(() => response);
        Assert.Contains("n2, was replaced before it responded", error.Message, StringComparison.Ordinal);
        Assert.Equal("/a Bearer secret body", await PostAsync(client));
    }

    [Fact]
    public async Task A_response_body_fails_if_its_leader_freezes_after_the_headers()
    {
        _election.ElectOther("n2", await ServeAsync(async context =>
        {
            await context.Response.Body.FlushAsync(context.RequestAborted);
            await FreezeAsync(context);
        }));
        using var response = await CreateClient().GetAsync("/a", HttpCompletionOption.ResponseHeadersRead, Cancel);

        var body = response.Content.ReadAsStringAsync(Cancel);
        _election.Revoke(VacancyCause.LeaseExpired);

        await Assert.ThrowsAsync<HttpRequestException>(() => body.WaitAsync(TimeSpan.FromMinutes(1), Cancel));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task After_a_handover_a_request_in_progress_has_the_grace_period_to_finish(bool finishes)
    {
        var time = new FakeTimeProvider();
        var finish = new TaskCompletionSource();
        _services.AddSingleton<TimeProvider>(time);
        _election.ElectOther("n2", await ServeAsync(async context =>
        {
            _received.SetResult();
            await finish.Task.WaitAsync(context.RequestAborted);
            await context.Response.WriteAsync("finished", context.RequestAborted);
        }));
        var client = CreateClient();
        var response = PostAsync(client);
        await Received;

        _election.ElectOther("n3", await EchoAsync());
        Assert.Equal("/a Bearer secret body", await PostAsync(client));
        time.Advance(TimeSpan.FromSeconds(finishes ? 9 : 10));

        if (finishes)
        {
            finish.SetResult();
            Assert.Equal("finished", await response);
        }
        else
        {
            await Assert.ThrowsAsync<HttpRequestException>(() => response);
        }
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_standard_resilience_handler_retries_at_the_successor_in_either_order(bool isAddedFirst)
    {
        _election.ElectOther("n2", await ServeAsync(FreezeAsync) + "/old");
        var client = isAddedFirst ? CreateClient(before: AddResilience) : CreateClient(after: AddResilience);

        var response = PostAsync(client);
        await Received;
        _election.Revoke(VacancyCause.LeaseExpired);
        _election.ElectOther("n3", await EchoAsync() + "/new");

        Assert.Equal("/new/a Bearer secret body", await response);

        static void AddResilience(IHttpClientBuilder builder) => builder.AddStandardResilienceHandler(options =>
        {
            options.Retry.Delay = TimeSpan.Zero;
            options.AttemptTimeout.Timeout = TimeSpan.FromMinutes(2);
            options.TotalRequestTimeout.Timeout = options.CircuitBreaker.SamplingDuration = TimeSpan.FromMinutes(4);
        });
    }

    [Fact]
    public async Task A_wait_ends_on_cancellation_or_after_MaxWait_with_the_cause()
    {
        var time = new FakeTimeProvider();
        _services.AddSingleton<TimeProvider>(time);
        var client = CreateClient();
        using var cancellation = new CancellationTokenSource();
        var (cancelled, expired) = (client.GetAsync("/a", cancellation.Token), client.GetAsync("/a", Cancel));

        await cancellation.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => cancelled);
        time.Advance(TimeSpan.FromMinutes(2));

        Assert.StartsWith(
            "The request to 'orders' was not processed: after 120 s (MaxWait), the election has never had a leader",
            (await Assert.ThrowsAsync<HttpRequestException>(() => expired)).Message,
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(null, "/a")]
    [InlineData("n2.invalid:8080", "/a")]
    [InlineData("http://n2.invalid", "https://orders.invalid/a")]
    public async Task An_unusable_address_is_reported_with_its_setting(string? address, string uri)
    {
        _election.ElectOther("n2", address);

        var error = await Assert.ThrowsAsync<HttpRequestException>(() => PostAsync(CreateClient(), uri));

        Assert.Contains("AdvertisedAddress", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Invalid_registrations_are_rejected()
    {
        Assert.Throws<ArgumentException>(() => _services.AddHttpClient("a").RouteToLeader(" "));
        Assert.Throws<ArgumentException>(() => new ServiceCollection().ConfigureHttpClientDefaults(all => all.RouteToLeader("orders")));
        Assert.Throws<ArgumentOutOfRangeException>(() => new LeaderRoutingOptions { MaxWait = TimeSpan.FromSeconds(-1) });

        var error = await Assert.ThrowsAsync<InvalidOperationException>(
            () => PostAsync(CreateClient(after: builder => builder.RouteToLeader("unregistered"))));
        Assert.Contains("Call AddFailover", error.Message, StringComparison.Ordinal);
    }

    private static async Task<string> PostAsync(HttpClient client, string uri = "/a", HttpContent? content = null)
    {
        using var response = await client.PostAsync(uri, content ?? new StringContent("body"), Cancel);
        return await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync(Cancel);
    }

    private HttpClient CreateClient(Action<IHttpClientBuilder>? before = null, Action<IHttpClientBuilder>? after = null)
    {
        var builder = _services.AddKeyedSingleton<ILeaderElection>("orders", _election)
            .AddHttpClient("orders", http => http.DefaultRequestHeaders.Add("Authorization", "Bearer secret"));
        before?.Invoke(builder);
        builder.RouteToLeader("orders", routing => routing.MaxWait = TimeSpan.FromMinutes(2));
        after?.Invoke(builder);
        var provider = _services.BuildServiceProvider();
        _owned.Add(provider);
        return provider.GetRequiredService<IHttpClientFactory>().CreateClient("orders");
    }

    private Task FreezeAsync(HttpContext context)
    {
        _received.TrySetResult();
        return Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, context.RequestAborted);
    }

    private Task<string> EchoAsync() => ServeAsync(async context =>
    {
        var request = context.Request;
        using var reader = new StreamReader(request.Body);
        var body = await reader.ReadToEndAsync();
        context.Response.ContentType = "text/plain";
        await context.Response.WriteAsync($"{request.Path}{request.QueryString} {request.Headers.Authorization} {body}");
    });

    private Task<string> ServeAsync(RequestDelegate handle) => OwnAsync(LocalServer.StartAsync(app => app.Run(handle)));

    /// <summary>A member that already knows its successor.</summary>
    private Task<string> FormerLeaderAsync(string successor)
    {
        var election = new FakeElection("orders");
        election.ElectOther("n3", successor);
        return OwnAsync(LocalServer.StartAsync(
            app =>
            {
                app.Use((context, next) =>
                {
                    _received.TrySetResult();
                    return next(context);
                });
                app.MapPost("/a", () => "processed by the former leader").RedirectToLeader("orders");
            },
            services => services.AddKeyedSingleton<ILeaderElection>("orders", election)));
    }

    private async Task<string> OwnAsync(Task<LocalServer> starting)
    {
        var server = await starting;
        _owned.Add(server);
        return server.Address;
    }

    private sealed class FailureObserver(TaskCompletionSource failed) : DelegatingHandler(new SocketsHttpHandler())
    {
        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            try
            {
                return await base.SendAsync(request, cancellationToken);
            }
            catch (HttpRequestException)
            {
                failed.TrySetResult();
                throw;
            }
        }
    }
}
