using Samples.Tests.Guides;

namespace Samples.Tests.Poller;

/// <summary>
/// Injects each fault into a separate <see cref="PollerDeployment"/>. The scenarios wait for the default timings, so they run concurrently.
/// They need an idle machine, because they count terms, and an expired lease would add one. Times are reported, but not asserted.
/// </summary>
[Collection<RunsAlone>]
public sealed class PollerFaultTests : IAsyncDisposable
{
    private const string MissedDeadline = "[1215]";
    private const string CompletedRound = "Completed a round";

    /// <summary>The interval and the progress timeout, which counts from the start of the next round.</summary>
    private static readonly TimeSpan TimeToDeadline = TimeSpan.FromSeconds(61);

    private readonly Scenario[] _scenarios =
    [
        new(HangEverywhereNotifiesOnceAsync, new(new InvoiceWorkload())),
        new(HealthyWorkKeepsItsTermAsync, new(new InvoiceWorkload())),
        new(HangOnTheLeaderMovesTheWorkAsync, new(new InvoiceWorkload())),
        new(RowThatAlwaysThrowsNotifiesOnceAsync, new(new InvoiceWorkload())),
        new(DeadlockEndsTheProcessAsync, new(new InvoiceWorkload())),
        new(FirstMissOpensARequestAsync, new(new InvoiceWorkload(), "--Failover:Elections:invoices:Promotion:Policy=operator-approved")),
    ];

    private static DateTimeOffset Now => TimeProvider.System.GetUtcNow();

    private static ITestOutputHelper Output => TestContext.Current.TestOutputHelper!;

    public async ValueTask DisposeAsync()
    {
        foreach (var scenario in _scenarios)
        {
            await scenario.Shop.DisposeAsync();
        }
    }

    [IdleFact]
    public async Task The_loop_of_the_guide_has_the_documented_outcome_for_each_fault()
    {
        // Starting all processes at once could expire the leases of the first ones.
        foreach (var scenario in _scenarios)
        {
            await scenario.Shop.StartAsync();
            await WaitForRoundsAsync(scenario.Shop, 1);
        }

        // Simultaneous failovers would compete for the CPU, and distort the reported times.
        List<Task> running = [];
        foreach (var scenario in _scenarios)
        {
            running.Add(RunAsync(scenario, scenario.Run));
            await Task.Delay(TimeSpan.FromSeconds(7), TimeProvider.System, TestContext.Current.CancellationToken);
        }

        await Task.WhenAll(running);
        await Task.WhenAll(_scenarios.Select(scenario => RunAsync(scenario, AssertNoOverlapOrFurtherNotificationAsync)));
    }

    private static async Task HealthyWorkKeepsItsTermAsync(PollerDeployment shop)
    {
        var term = await shop.ReadTermAsync();

        // The rounds between the outages make them span more than the 30 s for which the loop retries one.
        for (var outage = 0; outage < 2; outage++)
        {
            var failedRounds = shop.CountLines(shop.Work.RetryWarning);
            await shop.Database.StopAsync();
            await Task.Delay(TimeSpan.FromSeconds(10), TimeProvider.System, TestContext.Current.CancellationToken);
            await shop.Database.StartAsync();
            await shop.AddInvoicesAsync(1);
            await shop.WaitUntilSentAsync();
            Assert.True(shop.CountLines(shop.Work.RetryWarning) > failedRounds, "The leader never noticed the outage.");
            await WaitForRoundsAsync(shop, 15);
        }

        var started = Now;
        shop.Mail.Behavior = (_, _) => MailBehavior.Slow;
        await shop.AddInvoicesAsync(15);
        await shop.WaitUntilSentAsync();
        Report("Slow backlog: one round", Now - started);

        await shop.Database.QueryAsync("DELETE FROM item");
        await WaitForRoundsAsync(shop, 70);

        Assert.Equal(term, await shop.ReadTermAsync());
        Assert.Equal(0, shop.CountLines(MissedDeadline));
    }

    private static async Task HangOnTheLeaderMovesTheWorkAsync(PollerDeployment shop)
    {
        var term = await shop.ReadTermAsync();
        var leader = await InjectOnLeaderAsync(shop, MailBehavior.Hang);

        var successor = await shop.WaitUntilSentAsync();
        await WaitForRoundsAsync(shop, 70);

        Assert.NotSame(leader, successor);
        Assert.False(leader.Process.HasExited);
        Assert.Single(leader.TimesOf(MissedDeadline));
        Assert.Equal(term + 1, await shop.ReadTermAsync());
        var deadline = leader.TimesOf(CompletedRound)[^1] + TimeToDeadline;
        Report("Hang on the leader: from the deadline to the standby's saved invoice", successor.TimesOf("Saved invoice")[0] - deadline);
    }

    private static async Task HangEverywhereNotifiesOnceAsync(PollerDeployment shop)
    {
        var term = await shop.ReadTermAsync();
        var started = Now;
        shop.Mail.Behavior = (_, _) => MailBehavior.Hang;
        await shop.AddInvoicesAsync(1);

        var failing = await shop.ExpectAlertAsync("service-failing");

        Report("Hang everywhere: from the fault to service-failing", Now - started);
        Assert.Contains($"in term {term + 2}: leader service InvoiceSender reported no progress", failing.Text, StringComparison.Ordinal);
        Report("Hang everywhere: from the repair to service-resolved", await RepairAsync(shop, failing));
        Assert.Equal(3, shop.CountLines(MissedDeadline));
    }

    private static async Task RowThatAlwaysThrowsNotifiesOnceAsync(PollerDeployment shop)
    {
        var term = await shop.ReadTermAsync();
        var started = Now;
        shop.Mail.Behavior = (_, invoice) => invoice == 3 ? MailBehavior.Reject : MailBehavior.Accept;
        await shop.AddInvoicesAsync(3, repeats: true);

        var failing = await shop.ExpectAlertAsync("service-failing");

        Report("Row that throws: from the fault to service-failing", Now - started);
        Assert.Contains("Invoice 3 has no address", failing.Text, StringComparison.Ordinal);
        Assert.True(shop.CountLines("Saved invoice 2.") > 3, "The good rows were not repeated within a term.");

        // A fourth failure must not send a second notification.
        await PollerDeployment.WaitAsync("no further term fails", async () => await shop.ReadTermAsync() >= term + 4);
        Report("Row that throws: from the repair to service-resolved", await RepairAsync(shop, failing));
        Assert.Equal(0, shop.CountLines(MissedDeadline));
    }

    private static async Task DeadlockEndsTheProcessAsync(PollerDeployment shop)
    {
        var term = await shop.ReadTermAsync();
        var leader = await InjectOnLeaderAsync(shop, MailBehavior.Deadlock);

        var stuck = await shop.ExpectAlertAsync("service-stuck");
        var miss = Assert.Single(leader.TimesOf(MissedDeadline));
        Report("Deadlock: from the miss to service-stuck", Now - miss);
        Assert.Contains($"{leader.Name}: InvoiceSender", stuck.Text, StringComparison.Ordinal);

        await leader.Process.Exited.SoonAsync();
        Report("Deadlock: from the miss to the exit", Now - miss);
        Assert.Equal(1, leader.Process.ExitCode);

        var successor = await shop.WaitUntilSentAsync();
        Assert.NotSame(leader, successor);
        Assert.Equal(term + 1, await shop.ReadTermAsync());

        // Without the restart that a service manager performs, voter-down would follow.
        await shop.StartReplicaAsync(leader);
        await shop.ExpectAlertAsync("service-stuck-resolved");
        Report("Deadlock: from the miss to the standby's saved invoice", successor.TimesOf("Saved invoice")[0] - miss);
    }

    private static async Task FirstMissOpensARequestAsync(PollerDeployment shop)
    {
        var term = await shop.ReadTermAsync();
        var leader = await InjectOnLeaderAsync(shop, MailBehavior.Hang);

        await shop.ExpectAlertAsync("request-opened");

        Report("Approval: from the deadline to request-opened", Now - leader.TimesOf(CompletedRound)[^1] - TimeToDeadline);
        var request = (await shop.ReadElectionAsync())["request"]!;
        Assert.Equal("ServiceFailed", (string?)request["evidence"]!["cause"], ignoreCase: true);
        Assert.Equal(term, await shop.ReadTermAsync());
        Assert.Equal(1, await shop.CountUnsentAsync());

        var approval = new { request = (long)request["number"]!, revision = (int)request["revision"]!, reason = "The test approves." };
        await shop.PostAsync("elections/invoices/approve", approval);
        Assert.NotSame(leader, await shop.WaitUntilSentAsync());
        await shop.ExpectAlertAsync("leads-again");
        Assert.Equal(1, shop.CountLines(MissedDeadline));
    }

    private static async Task AssertNoOverlapOrFurtherNotificationAsync(PollerDeployment shop)
    {
        Assert.Equal(0, shop.CountLines("Two rounds overlap"));

        // This shows that the webhook works, and any other notification would have arrived first.
        await shop.PostAsync("alerts/test", new { });
        await shop.ExpectAlertAsync("test");
    }

    /// <summary>Adds an invoice that only the current leader cannot send, and returns that leader.</summary>
    private static async Task<PollerReplica> InjectOnLeaderAsync(PollerDeployment shop, MailBehavior fault)
    {
        var leader = await shop.ReadLeaderAsync();
        shop.Mail.Behavior = (member, _) => member == leader.Name ? fault : MailBehavior.Accept;
        await shop.AddInvoicesAsync(1);
        return leader;
    }

    /// <summary>Checks that a repair completes the work and resolves the notification. Returns how long that took.</summary>
    private static async Task<TimeSpan> RepairAsync(PollerDeployment shop, ReceivedAlert failing)
    {
        Assert.Equal(1, await shop.CountUnsentAsync());
        shop.AssertNoNewAlert();
        var repaired = Now;
        shop.Mail.Repair();

        await shop.WaitUntilSentAsync();
        var resolved = await shop.ExpectAlertAsync("service-resolved");
        Assert.StartsWith(failing.Id, resolved.Id, StringComparison.Ordinal);
        return Now - repaired;
    }

    /// <summary>A round starts every second, so 70 rounds outlast the progress timeout.</summary>
    private static Task WaitForRoundsAsync(PollerDeployment shop, int rounds)
    {
        var expected = shop.CountLines(CompletedRound) + rounds;
        return PollerDeployment.WaitAsync("the rounds have stopped", () => Task.FromResult(shop.CountLines(CompletedRound) >= expected));
    }

    /// <summary>Writes each failure with its logs, because the test's result shows only the first one.</summary>
    private static async Task RunAsync(Scenario scenario, Func<PollerDeployment, Task> step)
    {
        try
        {
            await step(scenario.Shop);
        }
        catch (Exception error)
        {
            Output.WriteLine($"{scenario.Run.Method.Name} failed: {error}\n{scenario.Shop.Output}");
            throw;
        }
    }

    private static void Report(string what, TimeSpan time) => Output.WriteLine($"{what}: {time.TotalSeconds:F2} s");

    private sealed record Scenario(Func<PollerDeployment, Task> Run, PollerDeployment Shop);
}
