using System.Text.Json.Nodes;
using Demo;
using Demo.Faults;
using Spectre.Console;
using TaskDispatch;
using TaskDispatch.Cluster;
using TaskDispatch.Records;

namespace Failover.IntegrationTests.Processes;

/// <summary>Three members under client load. The tests of a class inject faults one after another, and share one history.</summary>
public sealed class WorkingCluster : IAsyncDisposable
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    private readonly TaskFeed _feed;
    private bool _isStarted;
    private TaskVerdict? _before;

    public WorkingCluster()
    {
        var silent = AnsiConsole.Create(new AnsiConsoleSettings { Out = new AnsiConsoleOutput(TextWriter.Null) });
        Faults = new FaultInjector(Members, new Narrator(silent));
        _feed = new TaskFeed(Members.Store, tasksPerSecond: 50, rounds: 1_000);
    }

    /// <summary>The lease is long enough for a busy machine.</summary>
    internal DispatchCluster Members { get; } = new(3, "--Failover:LeaseDuration=00:00:06");

    internal FaultInjector Faults { get; }

    /// <summary>
    /// Waits until all members have joined and there is a leader, whatever the previous test did, and then starts the load.
    /// </summary>
    public async Task ReadyAsync()
    {
        if (_isStarted)
        {
            // A failed test may have left the client running.
            await _feed.FinishAsync(TimeSpan.Zero);
            foreach (var name in Members.Names.Except(Members.Running).ToArray())
            {
                Members.Start(name);
            }
        }
        else
        {
            await Members.Store.InitializeAsync(CancellationToken.None);
            Members.StartAll();
            _isStarted = true;
        }

        foreach (var name in Members.Names)
        {
            while (!await HasJoinedAsync(name))
            {
                await Task.Delay(PollInterval, TimeProvider.System, TestContext.Current.CancellationToken);
            }
        }

        await Faults.LeaderAsync();
        _feed.Start();
    }

    /// <summary>Checks the guarantees against the whole history so far.</summary>
    public async Task CheckAsync(TimeSpan timeout)
    {
        var verdict = await _feed.FinishAsync(timeout);
        var (acknowledged, before) = (verdict.Acknowledged, _before?.Acknowledged ?? 0);
        _before = verdict;
        Members.Records.Read();
        Assert.Empty(RecordChecker.Check(TaskDispatchOptions.Election, Members.Records.Lines).Violations);
        Assert.True(acknowledged > before, "No task was enqueued.");
        Assert.Equal(0, verdict.Lost);
        Assert.Equal(0, verdict.Counts.RecordedTwice);
    }

    public async ValueTask DisposeAsync()
    {
        await _feed.DisposeAsync();
        await Members.DisposeAsync();
    }

    private async Task<bool> HasJoinedAsync(string name)
    {
        try
        {
            return (bool)(await Members.Http(name).GetFromJsonAsync<JsonNode>("failover/status", TestContext.Current.CancellationToken))!["hasSession"]!;
        }
        catch (Exception error) when (error is HttpRequestException or TaskCanceledException && !TestContext.Current.CancellationToken.IsCancellationRequested)
        {
            // The member is still starting.
            return false;
        }
    }
}
