using Failover;
using Microsoft.Extensions.Hosting;
using RabbitMQ.Client;
using RabbitMQ.Client.Events;

namespace Samples.Tests.Guides;

/// <summary>The usual form of a RabbitMQ consumer: <c>ExecuteAsync</c> subscribes and returns, and <c>StopAsync</c> unsubscribes.</summary>
internal sealed class PlainConsumer(ConnectionFactory broker, WorkLog work, IFailoverCluster cluster) : BackgroundService
{
    public const string Queue = "orders";

    private readonly TaskCompletionSource _unsubscribed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private IConnection? _connection;
    private IChannel? _channel;
    private string? _subscription;

    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        await base.StopAsync(cancellationToken);
        if (_subscription is not null)
        {
            // The client raises its events in order, so this also waits for the message in progress.
            await _channel!.BasicCancelAsync(_subscription, noWait: false, CancellationToken.None);
            await _unsubscribed.Task.WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await _channel.CloseAsync(CancellationToken.None);
        }
    }

    public override void Dispose()
    {
        _connection?.Dispose();
        base.Dispose();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        _connection = await broker.CreateConnectionAsync(stoppingToken);
        _channel = await _connection.CreateChannelAsync(cancellationToken: stoppingToken);
        var consumer = new AsyncEventingBasicConsumer(_channel);
        consumer.ReceivedAsync += async (_, message) =>
        {
            await work.ProcessAsync(BitConverter.ToInt32(message.Body.Span), cluster.Member, message.CancellationToken);
            await _channel.BasicAckAsync(message.DeliveryTag, multiple: false, CancellationToken.None);
        };
        consumer.UnregisteredAsync += (_, _) =>
        {
            _unsubscribed.TrySetResult();
            return Task.CompletedTask;
        };
        _subscription = await _channel.BasicConsumeAsync(Queue, autoAck: false, consumer, stoppingToken);
    }
}
