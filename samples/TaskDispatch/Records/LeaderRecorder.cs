using Failover;

namespace TaskDispatch.Records;

/// <summary>Records each leader change that this member sees, for the demo and the invariant checks.</summary>
public sealed partial class LeaderRecorder(
    [FromKeyedServices(TaskDispatchOptions.Election)] ILeaderElection election, MemberRecord record, ILogger<LeaderRecorder> logger)
    : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (true)
        {
            try
            {
                await foreach (var snapshot in election.WatchAsync(stoppingToken))
                {
                    LogSeen(snapshot.Leader?.Member ?? "nobody", snapshot.Term);
                    record.LeaderSeen(snapshot);
                }

                // The stream ends when the member stops, and a new one would end immediately.
                return;
            }
            catch (InvalidOperationException tooFarBehind) when (tooFarBehind is not ObjectDisposedException)
            {
                LogWatchAgain(tooFarBehind.Message);
            }
        }
    }

    [LoggerMessage(1, LogLevel.Information, "The leader is {Leader}, term {Term}")]
    private partial void LogSeen(string leader, long term);

    [LoggerMessage(2, LogLevel.Warning, "Restarting the election watch: {Reason}")]
    private partial void LogWatchAgain(string reason);
}
