using System.Text.Json;
using Failover.IntegrationTests.Promises.Checks;

namespace Failover.IntegrationTests.Promises.OnCall;

/// <summary>Follows each notification as its reader would: to the status, the dashboard, <c>explain</c> and the advised command.</summary>
public sealed class OnCallTests(ITestOutputHelper output)
{
    [Theory]
    [InlineData(Trouble.ForgottenDrain, "nobody-leads", 7, "Vacant", "(patch). If it may lead again, run 'failover undrain w1'")]
    [InlineData(Trouble.ForgottenPause, "nobody-leads", 7, "Vacant", "migration")]
    [InlineData(Trouble.WaitingPolicy, "nobody-leads", 7, "Vacant", "the replica lags")]
    [InlineData(Trouble.Request, "request-opened", 7, "Requested", "the cache is stale")]
    [InlineData(Trouble.EscalatedRequest, "request-escalated", 7, "Escalated", "the cache is stale")]
    [InlineData(Trouble.Exceptions, "service-failing", 5, "Failing", "the database is down")]
    [InlineData(Trouble.FailingTimerJob, "service-failing", 1, "Failing", "the database is down")]
    [InlineData(Trouble.LostLeaders, "service-failing", 1, "Failing", "the disk is full")]
    public async Task Every_notification_leads_to_its_cause_and_is_resolved(
        Trouble trouble, string alertEvent, int problems, string condition, string cause)
    {
        await using var cluster = new OnCallCluster(trouble);
        await cluster.StartAsync();
        await cluster.CauseTroubleAsync();
        await Eventually.TrueAsync(() => CountReported() == problems, DescribeAll);

        var alerts = Alerts();
        foreach (var alert in alerts)
        {
            output.WriteLine(alert.Text);
            await AssertShownAsync(cluster, alert, condition, cause);
        }

        // If a set's requests were reported in two batches, the first command can already approve both.
        foreach (var alert in alerts.Where(one => cluster.HasFailingWork || one.Elections.Any(IsVacant)))
        {
            await FollowAdviceAsync(cluster, alert);
        }

        if (cluster.HasFailingWork)
        {
            await cluster.RestartCoordinatorAsync();
            await Eventually.TrueAsync(() => CountReported() == 2 * problems, DescribeAll);
        }

        await cluster.RepairAsync();
        await Eventually.TrueAsync(() => !AlarmChecker.FindUnresolved(cluster.Console.Notifications, _ => true).Any(), DescribeAll);
        Assert.DoesNotContain("keep", await cluster.RunAsync("status"), StringComparison.Ordinal);

        // On a busy machine, the wait for the first leader can also be reported.
        Notification[] Alerts() =>
        [
            .. cluster.Console.Notifications.Where(one => one.Event == alertEvent)
                .Where(one => !one.Id.Contains("-after-term-0-", StringComparison.Ordinal)),
        ];

        // Vacancies are counted by election, because their batches depend on timing.
        int CountReported() => Alerts().Sum(alert => cluster.HasFailingWork ? 1 : alert.Elections.Count);

        bool IsVacant(string election) => cluster.Operations.FindElection(election)!.Leader is null;

        string DescribeAll() => string.Join('\n', cluster.Console.Notifications.Select(one => $"{one.Id}: {one.Text}"));
    }

    private static string SubjectOf(string election) => election.Split('.', '~')[0];

    private static async Task AssertShownAsync(OnCallCluster cluster, Notification alert, string condition, string cause)
    {
        var election = alert.Elections[0];
        var subject = SubjectOf(election);
        var status = await cluster.RunAsync("status");
        var overview = await cluster.Console.ReadOverviewAsync(cluster.Operations);
        if (cluster.HasFailingWork)
        {
            var warning = $"{(alert.Election == "*" ? "7 elections" : subject)}[^\"\n]* keep[^\"\n]* UTC[^\"\n]*{cause}";
            Assert.Matches(warning, status);
            Assert.All(alert.Elections, name => Assert.Matches($@"\n{SubjectOf(name)}\S*  .*(failing|losing)", status));
            Assert.Matches(warning, overview.GetProperty("failureWarnings").ToString());
        }
        else
        {
            Assert.Matches($@"\n{subject}\S*\s+(vacant|0 of 3 led)", status);
        }

        var rows = overview.GetProperty("rows").EnumerateArray()
            .SelectMany(row => new[] { row.GetProperty("election"), row.GetProperty("set") })
            .Where(row => row.ValueKind == JsonValueKind.Object && SubjectOf(row.GetProperty("name").GetString()!) == subject);
        Assert.Equal(condition, Assert.Single(rows.Select(row => row.GetProperty("condition").GetString()).Distinct()));

        // A policy returns its reason asynchronously.
        await Eventually.TrueAsync(
            $"The explanation of {election} lacks '{cause}'.",
            async () => (await cluster.RunAsync($"explain {election}")).Contains(cause, StringComparison.Ordinal));
    }

    private static async Task FollowAdviceAsync(OnCallCluster cluster, Notification alert)
    {
        var command = Assert.Single(alert.Text.Split("run: failover ").Skip(1));
        var subject = SubjectOf(command.Split(' ')[1].Trim('\''));
        Assert.Contains(subject, alert.Elections.Select(SubjectOf));
        var before = cluster.Operations.Status.AuditCount;

        await cluster.RunAsync(command.StartsWith("approve ", StringComparison.Ordinal) ? $"{command} --yes" : command);

        Assert.All(cluster.Operations.ReadDecisions(before), record => Assert.Equal(subject, SubjectOf(record.Election!)));
    }
}
