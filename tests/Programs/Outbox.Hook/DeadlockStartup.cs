using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

[assembly: HostingStartup(typeof(Outbox.Hook.DeadlockStartup))]

namespace Outbox.Hook;

/// <summary>
/// Adds the endpoint <c>/deadlock?at=PLACE</c>. From then on, a thread that reaches that place blocks forever. The places are
/// <c>Relay</c>, <c>ApplicationStopping</c> and <c>Dispose</c>.
/// </summary>
internal sealed class DeadlockStartup : IHostingStartup, IStartupFilter
{
    private volatile string?[] _places = [];

    public void Configure(IWebHostBuilder builder) => builder.ConfigureServices(services => services
        .AddSingleton<IStartupFilter>(this)
        .AddHostedService(provider => new ShutdownBlocker(this, provider.GetRequiredService<IHostApplicationLifetime>()))
        .ConfigureHttpClientDefaults(http => http.AddHttpMessageHandler(() => new RelayBlocker(this))));

    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) => app =>
    {
        app.Map("/deadlock", endpoint => endpoint.Run(context =>
        {
            _places = [.. context.Request.Query["at"]];
            return Task.CompletedTask;
        }));
        next(app);
    };

    private void Reach(string place)
    {
        if (_places.Contains(place))
        {
            Console.WriteLine($"Deadlocked in {place}");
            using var never = new ManualResetEventSlim();
            never.Wait();
        }
    }

    /// <summary>Blocks after the delivery and before the deletion, so that the successor must repeat a message.</summary>
    private sealed class RelayBlocker(DeadlockStartup deadlock) : DelegatingHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var response = await base.SendAsync(request, cancellationToken);
            deadlock.Reach("Relay");
            return response;
        }
    }

    private sealed class ShutdownBlocker(DeadlockStartup deadlock, IHostApplicationLifetime lifetime) : IHostedService, IDisposable
    {
        public Task StartAsync(CancellationToken cancellationToken)
        {
            // Callbacks run in reverse order, so a late one also holds up those that Failover has registered.
            lifetime.ApplicationStarted.Register(() => lifetime.ApplicationStopping.Register(() => deadlock.Reach("ApplicationStopping")));
            return Task.CompletedTask;
        }

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public void Dispose() => deadlock.Reach("Dispose");
    }
}
