using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Failover.Tests.Transport;

/// <summary>The end of a test is nothing to warn of.</summary>
public sealed class OrdinaryEndTests
{
    private const int NoCoordinator = 3030;

    [Fact]
    public async Task The_end_of_a_test_cluster_logs_nothing_above_information()
    {
        using var provider = new WarningProvider();
        var cluster = new TestCluster(
            3,
            failover =>
            {
                failover.AddElection("jobs");
                failover.Services.AddLogging(logging => logging.AddProvider(provider));
            },
            TolerantTimings.Apply);
        await using (cluster)
        {
            await cluster.StartAsync();
            await cluster.WaitUntilAsync(
                () => cluster.Running.All(member => member.Election("jobs").Current.Leader is not null), () => "nobody leads");
            provider.IsRecording = true;
        }

        // Where the machine is busy, the last member may have missed the others for ten seconds before it ends.
        Assert.DoesNotContain(provider.Kept.Entries, entry => entry.Id != NoCoordinator);
    }

    private sealed class WarningProvider : ILoggerProvider, ILogger
    {
        public RecordingLogger Kept { get; } = new();

        public bool IsRecording { get; set; }

        public ILogger CreateLogger(string categoryName) => this;

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => IsRecording && logLevel > LogLevel.Information;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
        {
            if (IsEnabled(logLevel))
            {
                Kept.Log(logLevel, eventId, state, exception, formatter);
            }
        }

        public void Dispose()
        {
        }
    }
}
