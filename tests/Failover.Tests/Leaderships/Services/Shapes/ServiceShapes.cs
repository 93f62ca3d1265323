using Microsoft.Extensions.Hosting;

namespace Failover.Tests.Leaderships.Services.Shapes;

/// <summary>The ways in which applications commonly write a hosted service.</summary>
internal static class ServiceShapes
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan SlowCall = TimeSpan.FromMilliseconds(150);

    /// <summary>The shapes whose <c>StopAsync</c> gives up on a long item that no <c>ExecuteAsync</c> awaits.</summary>
    public static IReadOnlyList<string> GivingUp { get; } = [nameof(StartedTimer), nameof(Subscriber), nameof(Lifecycle)];

    public static Workload[] Create() =>
    [
        Workload.Of(probe => new Loop(probe)),
        Workload.Of(probe => new Periodic(probe)),
        Workload.Of(probe => new StartedTimer(probe)),
        Workload.Of(probe => new Subscriber(probe)),
        Workload.Of(probe => new BlockingConsumer(probe)),
        Workload.Of(probe => new ChannelConsumer(probe)),
        Workload.Of(probe => new Lifecycle(probe)),
        Workload.Of(probe => new AsyncDisposal(probe)),
        Workload.Of(probe => new SlowStart(probe)),
        Workload.Of(probe => new SlowStop(probe)),
    ];

    private abstract class Worker(ServiceProbe probe) : BackgroundService
    {
        protected ServiceProbe Probe => probe;

        public override Task StartAsync(CancellationToken cancellationToken)
        {
            probe.Record("Start");
            return base.StartAsync(cancellationToken);
        }

        public override Task StopAsync(CancellationToken cancellationToken)
        {
            // Recorded after the cancellation, so that the test cannot end an item first.
            var stopped = base.StopAsync(cancellationToken);
            probe.Record("Stop");
            return stopped;
        }

        public override void Dispose()
        {
            probe.RecordDisposal();
            base.Dispose();
        }

        protected override Task ExecuteAsync(CancellationToken stoppingToken) => probe.ConsumeAsync(stoppingToken);
    }

    private sealed class Loop(ServiceProbe probe) : Worker(probe)
    {
        protected override async Task ExecuteAsync(CancellationToken stoppingToken)
        {
            while (!stoppingToken.IsCancellationRequested)
            {
                await Probe.PollAsync();
                await Task.Delay(PollInterval, TimeProvider.System, stoppingToken);
            }
        }
    }

    private sealed class Periodic(ServiceProbe probe) : Worker(probe)
    {
        protected override async Task ExecuteAsync(CancellationToken stoppingToken)
        {
            using var timer = new PeriodicTimer(PollInterval);
            while (await timer.WaitForNextTickAsync(stoppingToken))
            {
                await Probe.PollAsync();
            }
        }
    }

    private sealed class StartedTimer(ServiceProbe probe) : IHostedService, IDisposable
    {
        private readonly Lock _gate = new();
        private Task _tick = Task.CompletedTask;
        private Timer? _timer;

        public Task StartAsync(CancellationToken cancellationToken)
        {
            probe.Record("Start");
            _timer = new Timer(_ => Tick(), null, TimeSpan.Zero, PollInterval);
            return Task.CompletedTask;
        }

        public async Task StopAsync(CancellationToken cancellationToken)
        {
            probe.Record("Stop");
            await _timer!.DisposeAsync();
            await _tick.WaitAsync(cancellationToken);
        }

        public void Dispose() => probe.RecordDisposal();

        private void Tick()
        {
            lock (_gate)
            {
                if (_tick.IsCompleted)
                {
                    _tick = probe.PollAsync();
                }
            }
        }
    }

    /// <summary>Subscribes and returns, as a RabbitMQ consumer does.</summary>
    private sealed class Subscriber(ServiceProbe probe) : Worker(probe)
    {
        private readonly CancellationTokenSource _connection = new();
        private Task _deliveries = Task.CompletedTask;

        public override async Task StopAsync(CancellationToken cancellationToken)
        {
            await base.StopAsync(cancellationToken);
            await _connection.CancelAsync();
            await _deliveries.WaitAsync(cancellationToken);
        }

        public override void Dispose()
        {
            _connection.Dispose();
            base.Dispose();
        }

        protected override Task ExecuteAsync(CancellationToken stoppingToken)
        {
            _deliveries = Probe.ConsumeAsync(_connection.Token);
            return Task.CompletedTask;
        }
    }

    /// <summary>Never yields its thread, as a Kafka consumer does.</summary>
    private sealed class BlockingConsumer(ServiceProbe probe) : Worker(probe)
    {
        protected override Task ExecuteAsync(CancellationToken stoppingToken)
        {
            Probe.ConsumeAsync(stoppingToken).GetAwaiter().GetResult();
            return Task.CompletedTask;
        }
    }

    /// <summary>The only shape that cancels its current item.</summary>
    private sealed class ChannelConsumer(ServiceProbe probe) : Worker(probe)
    {
        protected override async Task ExecuteAsync(CancellationToken stoppingToken)
        {
            await foreach (var item in Probe.Queue.ReadAllAsync(stoppingToken))
            {
                await Probe.ProcessAsync(item, stoppingToken);
            }
        }
    }

    private sealed class Lifecycle(ServiceProbe probe) : IHostedLifecycleService, IDisposable
    {
        private readonly CancellationTokenSource _stopping = new();
        private Task _work = Task.CompletedTask;

        public Task StartingAsync(CancellationToken cancellationToken) => RecordAsync("Starting");

        public Task StartAsync(CancellationToken cancellationToken) => RecordAsync("Start");

        public Task StartedAsync(CancellationToken cancellationToken)
        {
            _work = probe.ConsumeAsync(_stopping.Token);
            return RecordAsync("Started");
        }

        public Task StoppingAsync(CancellationToken cancellationToken)
        {
            probe.Record("Stopping");
            return _stopping.CancelAsync();
        }

        public Task StopAsync(CancellationToken cancellationToken)
        {
            probe.Record("Stop");
            return _work.WaitAsync(cancellationToken);
        }

        public Task StoppedAsync(CancellationToken cancellationToken) => RecordAsync("Stopped");

        public void Dispose()
        {
            _stopping.Dispose();
            probe.RecordDisposal();
        }

        private Task RecordAsync(string call)
        {
            probe.Record(call);
            return Task.CompletedTask;
        }
    }

    private sealed class AsyncDisposal(ServiceProbe probe) : Worker(probe), IAsyncDisposable
    {
        public async ValueTask DisposeAsync()
        {
            await Task.Delay(SlowCall, TimeProvider.System);
            Probe.Record("DisposeAsync");
            Dispose();
        }
    }

    private sealed class SlowStart(ServiceProbe probe) : Worker(probe)
    {
        public override async Task StartAsync(CancellationToken cancellationToken)
        {
            await Task.Delay(SlowCall, TimeProvider.System, cancellationToken);
            await base.StartAsync(cancellationToken);
        }
    }

    private sealed class SlowStop(ServiceProbe probe) : Worker(probe)
    {
        public override async Task StopAsync(CancellationToken cancellationToken)
        {
            await base.StopAsync(cancellationToken);
            await Task.Delay(SlowCall, TimeProvider.System, CancellationToken.None);
            Probe.Record("Flush");
        }
    }
}
