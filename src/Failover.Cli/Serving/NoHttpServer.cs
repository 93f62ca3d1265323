using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http.Features;

namespace Failover.Cli.Serving;

/// <summary>Replaces Kestrel, which always listens somewhere, in a member without an HTTP address.</summary>
internal sealed class NoHttpServer : IServer
{
    private readonly ServerAddressesFeature _addresses = new();

    public NoHttpServer() => Features.Set<IServerAddressesFeature>(_addresses);

    public IFeatureCollection Features { get; } = new FeatureCollection();

    public Task StartAsync<TContext>(IHttpApplication<TContext> application, CancellationToken cancellationToken)
        where TContext : notnull
    {
        // The host has added any configured URLs, and would report them as open.
        _addresses.Addresses.Clear();
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public void Dispose()
    {
    }
}
