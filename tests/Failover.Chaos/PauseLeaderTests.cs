using Failover.Chaos.CommandLine;
using Failover.Chaos.Faults;
using Failover.Chaos.Plans;
using Failover.Chaos.Rounds;
using Microsoft.Data.Sqlite;

namespace Failover.Chaos;

/// <summary>Runs the lesson's fencing experiment, with only one freeze.</summary>
public sealed class PauseLeaderTests(ITestOutputHelper output)
{
    [CiFact]
    public async Task The_fence_rejects_the_late_write_of_a_frozen_leader()
    {
        Requires.Linux("the /proc files that the checks use");
        using var console = new StringWriter();

        var exitCode = await ChaosCommand.RunAsync(["--fault", "PauseLeader", "--minutes", "0.001", "--seed", "1"], console, console);

        var text = console.ToString();
        output.WriteLine(text);
        Assert.Equal(ExitCode.Success, exitCode);
        Assert.Matches(@"1\. PauseLeader \(n\d\): n\d leads in .*; late write in term \d+ rejected", text);
        Assert.Contains("Late writes that the fence rejected: ", text, StringComparison.Ordinal);
    }

    [LongFact]
    public async Task Without_a_working_fence_the_late_write_is_a_violation()
    {
        Requires.Linux("the /proc files that the checks use");
        var round = new RoundSettings(FaultGroup.Signals, Seed: 1, TimeSpan.Zero) { OnlyFault = FaultKind.PauseLeader };
        var injection = new Injection(new Fault(Number: 1, FaultKind.PauseLeader, TimeSpan.Zero, TimeSpan.Zero, Choice: 0));
        await using var arena = new Arena((_, _) => null, size: 3, round);
        await arena.StartAsync();
        await DisableFenceAsync(arena.Cluster.ConnectionString);

        await LateWriteFault.InjectAsync(arena, injection);

        Assert.Contains("the database accepted its late write", Assert.Single(injection.Violations), StringComparison.Ordinal);
    }

    /// <summary>Resets the highest term in every transaction that has passed the fence.</summary>
    private static async Task DisableFenceAsync(string connectionString)
    {
        await using var connection = new SqliteConnection(connectionString);
        await connection.OpenAsync();
        await using var command = connection.CreateCommand();
        command.CommandText = "CREATE TRIGGER disable_fence AFTER UPDATE ON fence BEGIN UPDATE fence SET term = 0; END";
        await command.ExecuteNonQueryAsync();
    }
}
