using System.Text.Json;
using System.Threading.Channels;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Samples.Tests.Guides;

/// <summary>What an alert says to its receiver.</summary>
internal sealed record ReceivedAlert(string Id, string Event, string Cluster, string? Election, string Member, string Text);

/// <summary>A web server that takes alerts, after it has refused some.</summary>
internal sealed class AlertReceiver : IAsyncDisposable
{
    private readonly WebApplication _app;
    private readonly Channel<ReceivedAlert> _alerts = Channel.CreateUnbounded<ReceivedAlert>();

    private AlertReceiver(int refusals)
    {
        var builder = WebApplication.CreateSlimBuilder(["--urls=http://127.0.0.1:0"]);
        builder.Logging.ClearProviders();
        _app = builder.Build();
        _app.MapPost("/secret", async (HttpRequest request) =>
        {
            var alert = await JsonSerializer.DeserializeAsync<ReceivedAlert>(request.Body, JsonSerializerOptions.Web);
            _alerts.Writer.TryWrite(alert!);
            return Results.StatusCode(Interlocked.Decrement(ref refusals) >= 0 ? 503 : 200);
        });
    }

    public string Address => $"{_app.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!.Addresses.First()}/secret";

    public static async Task<AlertReceiver> StartAsync(int refusals = 0)
    {
        var receiver = new AlertReceiver(refusals);
        await receiver._app.StartAsync(TestContext.Current.CancellationToken);
        return receiver;
    }

    public async Task<ReceivedAlert> NextAsync(TimeSpan? timeout = null)
    {
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        patience.CancelAfter(timeout ?? TimeSpan.FromMinutes(2));
        return await _alerts.Reader.ReadAsync(patience.Token);
    }

    /// <summary>What came since, without waiting.</summary>
    public IReadOnlyList<ReceivedAlert> Others()
    {
        List<ReceivedAlert> others = [];
        while (_alerts.Reader.TryRead(out var alert))
        {
            others.Add(alert);
        }

        return others;
    }

    public ValueTask DisposeAsync() => _app.DisposeAsync();
}
