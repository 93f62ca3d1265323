using Failover.Administration;

namespace Failover.IntegrationTests.Promises.FailingWork;

/// <summary>
/// Checks the rules for notifications and balancing together, with default settings, so that a change for one situation shows its effect
/// on all others. See docs/design/verification.md.
/// </summary>
public sealed class OrdinaryMonthTests(ITestOutputHelper output)
{
    /// <summary>A quarantine, and the time to promote a leader.</summary>
    private const int MaxSecondsUntilResumed = 32;

    /// <summary>The ten minutes for which balancing avoids a member, and the balance delay.</summary>
    private const int MaxSecondsUntilEven = 632;

    private static readonly string Table =
        Path.Combine(Repository.Root, "tests", "Failover.IntegrationTests", "Promises", "FailingWork", "month.txt");

    [Fact]
    public void Three_replicas_are_notified_only_of_lasting_failures()
    {
        var rows = Play(one => one is { Replicas: 3, HasGeneratedNames: false });

        Assert.All(rows, Check);
        Assert.Empty(rows.Select(row => row.ToString()).Except(File.ReadAllLines(Table)));
    }

    [LongFact]
    public void Every_application_has_its_recorded_month()
    {
        var rows = Play(_ => true);
        string[] lines = [.. MonthRow.Header.ReplaceLineEndings("\n").Split('\n'), .. rows.Select(row => row.ToString())];
        if (Environment.GetEnvironmentVariable("FAILOVER_REWRITE") == "1")
        {
            File.WriteAllLines(Table, lines);
        }

        Assert.All(rows, Check);
        Assert.Equal(File.ReadAllLines(Table), lines);
    }

    /// <summary>The requirements that a rewritten table must still meet.</summary>
    private static void Check(MonthRow row)
    {
        string[] expected = row.Situation.IsIncident ? [Alert.ServiceFailing, Alert.ServiceResolved] : [];
        Assert.Equal(expected, row.ServiceEvents);
        Assert.Equal(row.ReportsSet ? expected : [], row.EventsAboutMostOfSet);
        Assert.True(row.EndsGreen, "A notification was never resolved, or the check still fails.");
        Assert.InRange(row.SecondsUntilResumed, 0, MaxSecondsUntilResumed);
        Assert.InRange(row.SecondsUntilEven, 0, MaxSecondsUntilEven);
    }

    private MonthRow[] Play(Func<WorkCase, bool> isSelected)
    {
        MonthRow[] rows =
            [.. MonthSituation.All.SelectMany(situation => situation.Cases.Where(isSelected).Select(one => new MonthRow(situation, one)))];
        output.WriteLine($"{MonthRow.Header}\n{string.Join('\n', rows.Select(row => row.ToString()))}");
        return rows;
    }
}
