using Microsoft.Extensions.Hosting;

namespace Failover.IntegrationTests;

/// <summary>Has its member change the replicated log all the time, as operators do, only faster.</summary>
internal sealed class CommandLoad(IFailoverOperations operations, CommandLoad.Counter counter) : BackgroundService
{
    /// <summary>An election that the commands are about.</summary>
    public const string Election = "load";

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(5);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Pause);
        for (var number = 0; !stoppingToken.IsCancellationRequested; number++)
        {
            try
            {
                var policy = PromotionPolicy.Automatic with { Approvals = 1 + (number % 5) };
                var command = new OperatorCommand.SetPolicy(Election, policy, new OperatorNote("load", "a test", Guid.NewGuid().ToString("N")));
                if ((await operations.ExecuteAsync(command, stoppingToken)).Done)
                {
                    counter.Increment();
                }

                await timer.WaitForNextTickAsync(stoppingToken);
            }
            catch (Exception error) when (error is FailoverException or OperationCanceledException)
            {
                // This member starts or stops.
            }
        }
    }

    /// <summary>How many commands of all members were done.</summary>
    internal sealed class Counter
    {
        private int _done;

        public int Done => Volatile.Read(ref _done);

        public void Increment() => Interlocked.Increment(ref _done);
    }
}
