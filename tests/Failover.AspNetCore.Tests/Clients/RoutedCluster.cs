using System.Collections.Concurrent;
using Failover.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.AspNetCore.Tests.Clients;

/// <summary>Three candidates with web servers, and optionally a non-voting member that only sends requests.</summary>
internal sealed class RoutedCluster : IAsyncDisposable
{
    public const string Election = "orders";
    public const string Token = "Bearer secret";

    public static readonly TimeSpan HandoverGrace = TimeSpan.FromMinutes(1);

    private readonly Dictionary<string, LocalServer> _servers = [];
    private bool _isClientNext;
    private volatile string? _frozen;

    public RoutedCluster(Action<FailoverOptions> timings) => Members = new TestCluster(3, Configure, options =>
    {
        timings(options);
        options.AdvertisedAddress = _servers.GetValueOrDefault(options.Member!)?.Address;
    });

    public TestCluster Members { get; }

    /// <summary>The orders that were processed, and by which member.</summary>
    public ConcurrentQueue<(int Order, string Member)> Processed { get; } = new();

    public string AddressOf(string member) => _servers[member].Address;

    public async Task StartAsync()
    {
        foreach (var name in Members.Names)
        {
            _servers[name] = await LocalServer.StartAsync(app => Map(app, name), services => services
                .AddSingleton(_ => Members[name].Host.Services.GetRequiredService<IFailoverOperations>())
                .AddSingleton(_ => Members[name].Host.Services.GetRequiredService<ILeaderElectionFactory>()));
        }

        await Members.StartAsync();
        await Members.WaitForCandidatesAsync(Election);
    }

    /// <summary>Starts a member that has not registered the election, and returns its client.</summary>
    public async Task<HttpClient> JoinClientAsync()
    {
        _isClientNext = true;
        await Members.JoinAsync("client");
        return ClientOf("client");
    }

    public HttpClient ClientOf(string member) =>
        Members[member].Host.Services.GetRequiredService<IHttpClientFactory>().CreateClient(Election);

    /// <summary>The member's ports still accept connections, but nothing responds.</summary>
    public void Freeze(string member)
    {
        _frozen = member;
        Members.Network.Pause(member);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var server in _servers.Values)
        {
            await server.DisposeAsync();
        }

        await Members.DisposeAsync();
    }

    private void Configure(IFailoverBuilder failover)
    {
        failover.Services.AddHttpClient(Election, http => http.DefaultRequestHeaders.Add("Authorization", Token))
            .RouteToLeader(Election, routing => routing.MaxWait = routing.HandoverGrace = HandoverGrace);
        if (!_isClientNext)
        {
            failover.AddElection(Election);
        }
    }

    private void Map(WebApplication app, string name)
    {
        app.Use((context, next) =>
            _frozen == name ? Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, context.RequestAborted) : next(context));
        app.MapFailover();
        app.MapGet("/name", () => name);
        app.MapPost("/orders", (HttpRequest request, [FromBody] int order) =>
        {
            Processed.Enqueue((order, name));
            return request.Headers.Authorization == Token ? Results.Text(name) : Results.Unauthorized();
        }).RedirectToLeader(Election);
    }
}
