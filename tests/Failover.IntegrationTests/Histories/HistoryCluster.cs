using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Failover.IntegrationTests.Histories;

/// <summary>A test cluster with the steps that operators take after they have lost data or a majority.</summary>
internal sealed class HistoryCluster : IAsyncDisposable
{
    public const string Election = "desk";

    private int _commands;

    /// <param name="size">The number of initial voters. Any other member joins them.</param>
    /// <param name="configure">Changes the settings of each member.</param>
    public HistoryCluster(int size, Action<FailoverOptions>? configure = null) => Members = new TestCluster(
        size,
        failover =>
        {
            failover.AddElection(Election);
            failover.Services.AddSingleton<ILoggerProvider>(Log);
        },
        options =>
        {
            JoinUnlessInitial(options);
            configure?.Invoke(options);
        });

    public TestCluster Members { get; }

    public LogRecorder Log { get; } = new();

    public IFailoverOperations Operations(string member) => Members[member].Operations();

    public string FileOf(string member, string name) => Path.Combine(Members.DataDirectory(member), name);

    /// <summary>Starts the voters, and waits until each has applied the first promotion.</summary>
    public async Task StartAsync()
    {
        await Members.StartAsync();
        await Members.WaitUntilAsync(
            () => Members.Running.All(member => member.Election(Election).Current.Term > 0), () => "not every member knows a leader");
    }

    public Task CrashAsync(params string[] members) => Task.WhenAll(members.Select(Members.CrashAsync));

    public Task RecoverAsync(string member, string request = "fire")
    {
        File.WriteAllText(FileOf(member, "recover"), request);
        return Members.StartAsync(member);
    }

    /// <summary>Waits until a member leads, and returns its term.</summary>
    public async Task<long> LeadsAsync(string member, long afterTerm = 0)
    {
        long? term = null;
        await Members.WaitUntilAsync(
            () => (term = Members[member].Election(Election).Leadership?.Term) > afterTerm,
            () => $"{member} does not lead after term {afterTerm}: {Members[member].Election(Election).Current}\n{string.Join('\n', Log.Warnings)}");
        return term!.Value;
    }

    public Task IsAbandonedAsync(string member) => Members.WaitUntilAsync(
        () => Operations(member).Status is { HasSession: false, Outage: { } outage } && outage.Contains("was recovered", StringComparison.Ordinal),
        () => $"{member} still serves its old history: {Operations(member).Status.Outage}");

    public Task LogsAsync(int eventId) => Members.WaitUntilAsync(() => HasLogged(eventId), () => $"event {eventId} was not logged");

    public bool HasLogged(int eventId) => Log.Warnings.Any(line => line.StartsWith($"{eventId} ", StringComparison.Ordinal));

    /// <summary>Repeats a command until it is done: the member that it names may still be connecting.</summary>
    public async Task ExecuteAsync(string member, Func<OperatorNote, OperatorCommand> command)
    {
        var (began, note) = (TimeProvider.System.GetTimestamp(), NextNote());
        while (await Operations(member).ExecuteAsync(command(note), TestContext.Current.CancellationToken) is { Done: false } result)
        {
            Assert.True(TimeProvider.System.GetElapsedTime(began) < Members.Patience, $"{result.Message}\n{string.Join('\n', Log.Warnings)}");
            note = result.Outcome is OperatorOutcome.Unknown or OperatorOutcome.Unavailable ? note : NextNote();
            await Task.Delay(TimeSpan.FromMilliseconds(50), TimeProvider.System, TestContext.Current.CancellationToken);
        }
    }

    /// <summary>Repeats a command until it is rejected with the text.</summary>
    public Task RejectAsync(string member, Func<OperatorNote, OperatorCommand> command, string reason) =>
        Eventually.TrueAsync($"the command is not rejected with '{reason}'", async () =>
        {
            var result = await Members[member].ExecuteWithRetryAsync(command(NextNote()));
            Assert.False(result.Done, result.Message);
            return result.Message.Contains(reason, StringComparison.Ordinal);
        });

    public ValueTask DisposeAsync() => Members.DisposeAsync();

    private OperatorNote NextNote() => new("ann", "as planned", $"change-{++_commands}", "test");

    private void JoinUnlessInitial(FailoverOptions options)
    {
        if (options.Join.Count == 0 && !Members.Names.Contains(options.Member))
        {
            Members.ConfigureNewMember(options, Members.Names[0]);
        }
    }
}
