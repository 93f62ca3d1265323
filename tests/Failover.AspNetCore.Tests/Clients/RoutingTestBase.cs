using Failover.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.AspNetCore.Tests.Clients;

/// <summary>Real HTTP servers, in an election that the test controls.</summary>
public abstract class RoutingTestBase : IAsyncDisposable
{
    private readonly List<IAsyncDisposable> _owned = [];

    protected FakeElection Election { get; } = new("orders");

    protected ServiceCollection Services { get; } = [];

    protected TaskCompletionSource Arrival { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

    protected static CancellationToken Cancel => TestContext.Current.CancellationToken;

    protected Task Received => Arrival.Task.WaitAsync(TimeSpan.FromMinutes(1), Cancel);

    public async ValueTask DisposeAsync()
    {
        foreach (var owned in _owned)
        {
            await owned.DisposeAsync();
        }

        GC.SuppressFinalize(this);
    }

    protected static async Task<string> PostAsync(HttpClient client, string uri = "/a", HttpContent? content = null)
    {
        using var response = await client.PostAsync(uri, content ?? new StringContent("body"), Cancel);
        return await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync(Cancel);
    }

    protected HttpClient CreateClient(Action<IHttpClientBuilder>? before = null, Action<IHttpClientBuilder>? after = null)
    {
        var builder = Services.AddKeyedSingleton<ILeaderElection>("orders", Election)
            .AddHttpClient("orders", http => http.DefaultRequestHeaders.Add("Authorization", "Bearer secret"));
        before?.Invoke(builder);
        builder.RouteToLeader("orders", routing => routing.MaxWait = TimeSpan.FromMinutes(2));
        after?.Invoke(builder);
        return BuildServices().GetRequiredService<IHttpClientFactory>().CreateClient("orders");
    }

    protected ServiceProvider BuildServices()
    {
        var provider = Services.BuildServiceProvider();
        _owned.Add(provider);
        return provider;
    }

    protected Task FreezeAsync(HttpContext context)
    {
        Arrival.TrySetResult();
        return Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, context.RequestAborted);
    }

    protected Task<string> EchoAsync() => ServeAsync(async context =>
    {
        var request = context.Request;
        using var reader = new StreamReader(request.Body);
        var body = await reader.ReadToEndAsync();
        context.Response.ContentType = "text/plain";
        await context.Response.WriteAsync($"{request.Path}{request.QueryString} {request.Headers.Authorization} {body}");
    });

    protected Task<string> ServeAsync(RequestDelegate handle) => OwnAsync(LocalServer.StartAsync(app => app.Run(handle)));

    /// <summary>A member that already knows its successor.</summary>
    protected Task<string> FormerLeaderAsync(string successor)
    {
        var election = new FakeElection("orders");
        election.ElectOther("n3", successor);
        return OwnAsync(LocalServer.StartAsync(
            app =>
            {
                app.Use((context, next) =>
                {
                    Arrival.TrySetResult();
                    return next(context);
                });
                app.MapPost("/a", () => "processed by the former leader").RedirectToLeader("orders");
            },
            services => services.AddKeyedSingleton<ILeaderElection>("orders", election)));
    }

    private protected async Task<string> OwnAsync(Task<LocalServer> starting)
    {
        var server = await starting;
        _owned.Add(server);
        return server.Address;
    }

    protected sealed class FailureObserver(TaskCompletionSource failed, SocketsHttpHandler? primary = null)
        : DelegatingHandler(primary ?? new SocketsHttpHandler())
    {
        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            try
            {
                return await base.SendAsync(request, cancellationToken);
            }
            catch (Exception)
            {
                failed.TrySetResult();
                throw;
            }
        }
    }
}
