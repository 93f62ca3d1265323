using System.Text;
using RabbitMQ.Client;
using Samples.Tests.Docs;

namespace Samples.Tests.Poller;

/// <summary>The subscriber, which receives the id of each item from a RabbitMQ queue.</summary>
internal sealed class PriceWorkload(IConnection broker, string queue) : ProxiedWorkload
{
    public const string Adapter =
        """
        sealed class Adapter(
            Func<CancellationToken, IAsyncEnumerable<string>> subscribe, Func<int, Leadership, CancellationToken, Task> save) : IPrices
        {
            public IAsyncEnumerable<string> SubscribeAsync(CancellationToken lost) => subscribe(lost);

            public Task SaveAsync(string message, Leadership leadership, CancellationToken lost) =>
                save(int.Parse(message), leadership, lost);
        }
        """;

    private static readonly byte[] Compiled =
        new DocsPage("docs/guides/leader-services.md", edit: code => code + Adapter).CompileApplication("class PriceSubscriber");

    private IChannel? _channel;

    public override string Service => "PriceSubscriber";

    public override byte[] Guide => Compiled;

    public override IReadOnlyList<string> Elections => ["prices"];

    public override string RetryWarning => "The subscription failed";

    public override string OutageCause => "BrokerUnreachableException";

    public override async Task<string[]> StartAsync()
    {
        _channel = await broker.CreateChannelAsync(cancellationToken: Token);
        await _channel.QueueDeclareAsync(queue, durable: true, exclusive: false, autoDelete: false, cancellationToken: Token);
        return [$"--BrokerPort={StartProxy(broker.Endpoint.Port)}", $"--Queue={queue}"];
    }

    public override async Task<long> AddItemAsync()
    {
        var id = await base.AddItemAsync();
        await _channel!.BasicPublishAsync(exchange: "", queue, Encoding.UTF8.GetBytes($"{id}"), Token);
        return id;
    }

    public override async ValueTask DisposeAsync()
    {
        await (_channel?.DisposeAsync() ?? ValueTask.CompletedTask);
        await base.DisposeAsync();
    }
}
