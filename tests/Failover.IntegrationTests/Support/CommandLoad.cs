using Microsoft.Extensions.Hosting;

namespace Failover.IntegrationTests;

/// <summary>Sends operator commands continuously through its member, so that the replicated log keeps changing.</summary>
internal sealed class CommandLoad(IFailoverOperations operations, CommandLoad.Counter counter) : BackgroundService
{
    /// <summary>The election that the commands target.</summary>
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
                // This member is starting or stopping.
            }
        }
    }

    /// <summary>Counts the completed commands of all members.</summary>
    internal sealed class Counter
    {
        private int _done;

        public int Done => Volatile.Read(ref _done);

        public void Increment() => Interlocked.Increment(ref _done);
    }
}
