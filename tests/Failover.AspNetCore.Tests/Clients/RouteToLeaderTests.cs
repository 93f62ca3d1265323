using Failover.Testing;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace Failover.AspNetCore.Tests.Clients;

public sealed class RouteToLeaderTests : RoutingTestBase
{
    [Theory]
    [InlineData("", "a%20b?c=%2F", "/a%20b?c=%2F")]
    [InlineData("/base/", "/a", "/base/a")]
    [InlineData("", "http://other.invalid//a", "//a")]
    public async Task A_request_waits_for_a_leader_and_keeps_its_path_credentials_and_body(string basePath, string uri, string path)
    {
        var response = PostAsync(CreateClient(), uri);
        Election.ElectOther("n2", await EchoAsync() + basePath);

        Assert.Equal($"{path} Bearer secret body", await response);
    }

    [Fact]
    public async Task Synchronous_requests_are_routed()
    {
        Election.ElectOther("n2", await EchoAsync());

        using var response = CreateClient().Send(new HttpRequestMessage(HttpMethod.Get, "/a"), Cancel);

        Assert.Equal("/a Bearer secret ", await response.Content.ReadAsStringAsync(Cancel));
        Assert.Equal("text/plain", response.Content.Headers.ContentType?.MediaType);
    }

    [Fact]
    public async Task A_refused_connection_is_retried_at_the_successor()
    {
        using var closed = new ReservedPort();
        Election.ElectOther("n2", $"http://127.0.0.1:{closed.Number}");
        Services.AddHttpClient("orders").ConfigurePrimaryHttpMessageHandler(() => new FailureObserver(Arrival));

        var response = PostAsync(CreateClient());
        await Received;
        Election.ElectOther("n3", await EchoAsync());

        Assert.Equal("/a Bearer secret body", await response);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_former_leader_does_not_redirect_so_the_retry_keeps_its_credentials(bool isStream)
    {
        var successor = await EchoAsync();
        Election.ElectOther("n2", await FormerLeaderAsync(successor));

        var response = PostAsync(CreateClient(), content: isStream ? new StreamContent(new MemoryStream("body"u8.ToArray())) : null);
        await Received;
        Election.ElectOther("n3", successor);

        Assert.Equal("/a Bearer secret body", await response);
    }

    [Theory]
    [InlineData(VacancyCause.LeaseExpired)]
    [InlineData(VacancyCause.Operator)]
    public async Task A_request_to_a_frozen_leader_fails_and_is_not_repeated(VacancyCause cause)
    {
        // Only an immediate cancellation can end the request, because this clock stands still.
        Services.AddSingleton<TimeProvider>(new FakeTimeProvider());
        Election.ElectOther("n2", await ServeAsync(FreezeAsync));
        var client = CreateClient();

        var response = PostAsync(client);
        await Received;
        Election.Revoke(cause);
        Election.ElectOther("n3", await EchoAsync());

        var error = await Assert.ThrowsAsync<HttpRequestException>(() => response);
        Assert.Contains("n2, was replaced before it responded", error.Message, StringComparison.Ordinal);
        Assert.Equal("/a Bearer secret body", await PostAsync(client));
    }

    [Fact]
    public async Task A_response_body_fails_if_its_leader_freezes_after_the_headers()
    {
        Election.ElectOther("n2", await ServeAsync(async context =>
        {
            await context.Response.Body.FlushAsync(context.RequestAborted);
            await FreezeAsync(context);
        }));
        using var response = await CreateClient().GetAsync("/a", HttpCompletionOption.ResponseHeadersRead, Cancel);

        var body = response.Content.ReadAsStringAsync(Cancel);
        Election.Revoke(VacancyCause.LeaseExpired);

        await Assert.ThrowsAsync<HttpRequestException>(() => body.WaitAsync(TimeSpan.FromMinutes(1), Cancel));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task After_a_handover_a_request_in_progress_has_the_grace_period_to_finish(bool finishes)
    {
        var time = new FakeTimeProvider();
        var finish = new TaskCompletionSource();
        Services.AddSingleton<TimeProvider>(time);
        Election.ElectOther("n2", await ServeAsync(async context =>
        {
            Arrival.SetResult();
            await finish.Task.WaitAsync(context.RequestAborted);
            await context.Response.WriteAsync("finished", context.RequestAborted);
        }));
        var client = CreateClient();
        var response = PostAsync(client);
        await Received;

        Election.ElectOther("n3", await EchoAsync());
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
        Election.ElectOther("n2", await ServeAsync(FreezeAsync) + "/old");
        var client = isAddedFirst ? CreateClient(before: AddResilience) : CreateClient(after: AddResilience);

        var response = PostAsync(client);
        await Received;
        Election.Revoke(VacancyCause.LeaseExpired);
        Election.ElectOther("n3", await EchoAsync() + "/new");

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
        Services.AddSingleton<TimeProvider>(time);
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
        Election.ElectOther("n2", address);

        var error = await Assert.ThrowsAsync<HttpRequestException>(() => PostAsync(CreateClient(), uri));

        Assert.Contains("AdvertisedAddress", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Invalid_registrations_are_rejected()
    {
        Assert.Throws<ArgumentException>(() => Services.AddHttpClient("a").RouteToLeader(" "));
        Assert.Throws<ArgumentException>(() => new ServiceCollection().ConfigureHttpClientDefaults(all => all.RouteToLeader("orders")));
        Assert.Throws<ArgumentOutOfRangeException>(() => new LeaderRoutingOptions { MaxWait = TimeSpan.FromSeconds(-1) });

        var error = await Assert.ThrowsAsync<InvalidOperationException>(
            () => PostAsync(CreateClient(after: builder => builder.RouteToLeader("unregistered"))));
        Assert.Contains("Call AddFailover", error.Message, StringComparison.Ordinal);
    }
}
