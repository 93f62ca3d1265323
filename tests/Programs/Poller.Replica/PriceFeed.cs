using System.Runtime.CompilerServices;
using System.Text;
using System.Threading.Channels;
using RabbitMQ.Client;
using RabbitMQ.Client.Events;

namespace Poller.Replica;

/// <summary>The stream for the guide's subscriber. It acknowledges a message when the subscriber requests the next one.</summary>
internal sealed class PriceFeed(int port, string queue)
{
    public async IAsyncEnumerable<string> SubscribeAsync([EnumeratorCancellation] CancellationToken lost)
    {
        var broker = new ConnectionFactory { HostName = "127.0.0.1", Port = port, AutomaticRecoveryEnabled = false };
        await using var connection = await broker.CreateConnectionAsync(lost);
        await using var channel = await connection.CreateChannelAsync(cancellationToken: lost);
        var deliveries = Channel.CreateUnbounded<Delivery>();
        var consumer = new AsyncEventingBasicConsumer(channel);
        consumer.ReceivedAsync += (_, message) =>
            Task.FromResult(deliveries.Writer.TryWrite(new Delivery(message.DeliveryTag, Encoding.UTF8.GetString(message.Body.Span))));
        channel.ChannelShutdownAsync += (_, _) => Task.FromResult(deliveries.Writer.TryComplete());
        await channel.BasicConsumeAsync(queue, autoAck: false, consumer, lost);

        // Every subscription thus reports progress, which must not hide a message that always fails.
        yield return "keep-alive";
        await foreach (var delivery in deliveries.Reader.ReadAllAsync(lost))
        {
            yield return delivery.Text;
            await channel.BasicAckAsync(delivery.Tag, multiple: false, lost);
        }
    }

    private sealed record Delivery(ulong Tag, string Text);
}
