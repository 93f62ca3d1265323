using System.Text.RegularExpressions;
using Failover.BrowserTests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>Runs each command from the dashboard, and checks its dialog, result, rejection and audit record.</summary>
[Collection<AutomaticCluster>]
public sealed class CommandTests(Chromium chromium, AutomaticCluster shared) : IAsyncLifetime
{
    private Cluster _cluster = null!;

    public async ValueTask InitializeAsync()
    {
        chromium.Require();
        _cluster = await shared.ReadyAsync();
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [LongFact]
    public async Task Hand_over()
    {
        var leader = await _cluster.LeaderAsync();
        var term = await _cluster.TermAsync();
        var target = _cluster.Running.Last(name => name != leader);
        await using var view = await OpenAsync(leader);
        var page = new OperatorPage(view);

        await page.OpenDialogAsync("hand-over");
        await Expect(page.Dialog).ToContainTextAsync($"{leader} stops its leader services and releases the leadership. Its successor leads in term {term + 1}.");
        await page.ChooseAsync("Successor", target);
        await page.ReasonAsync("new memory for the old one");
        await page.DryRunAsync($"Would be done: {leader} releases dispatcher, then {target} leads in term {term + 1}.");
        await Expect(page.Election).ToContainTextAsync($"{leader} leads");
        await page.SubmitAsync("Hand over", $"{target} leads dispatcher in term {term + 1}.");

        await Expect(page.Election).ToContainTextAsync($"{target} leads");
        Assert.Equal(target, await _cluster.LeaderAsync());
        var began = page.Audit("hand-over-began").First;
        await Expect(began).ToContainTextAsync("anonymous · new memory for the old one");
        await Expect(began).ToContainTextAsync($"term {term}");
        await Expect(page.Audit("promoted").First).ToContainTextAsync(target);
        await Expect(page.Audit("promoted").First).ToContainTextAsync("handed over");
        view.AssertClean();
    }

    [LongFact]
    public async Task Promote_is_rejected_while_there_is_a_leader_unless_forced()
    {
        var leader = await _cluster.LeaderAsync();
        var term = await _cluster.TermAsync();
        var candidate = _cluster.Running.First(name => name != leader);
        await using var view = await OpenAsync(candidate);
        var page = new OperatorPage(view);

        await page.OpenDialogAsync("promote");
        await page.ChooseAsync("Candidate", candidate);
        await page.ReasonAsync("it shall be this one");
        await page.SubmitRejectedAsync(
            OperatorPage.DoesNotFit,
            $"{leader} leads dispatcher in term {term}; hand over, or promote by force to depose it if it does not release.");
        await Expect(page.Audit("promote-refused")).ToContainTextAsync("anonymous · it shall be this one");
        await Expect(page.Election).ToContainTextAsync($"{leader} leads");

        await page.Dialog.Locator("input[name=force]").CheckAsync();
        await page.SubmitAsync("Promote", $"{candidate} leads dispatcher in term {term + 1}.");
        await Expect(page.Election).ToContainTextAsync($"{candidate} leads");
        await Expect(page.Audit("hand-over-began").First).ToContainTextAsync("by force");
        Assert.Equal(candidate, await _cluster.LeaderAsync());

        // A member promoted by force stays the leader even if it is ineligible, which would affect later tests.
        await _cluster.ActAsync(candidate, "elections/dispatcher/hand-over", new { });
    }

    [LongFact]
    public async Task Drain_and_undrain()
    {
        var leader = await _cluster.LeaderAsync();
        var term = await _cluster.TermAsync();
        await using var view = await OpenAsync(_cluster.Running.First(name => name != leader));
        var page = new OperatorPage(view);

        await page.OpenDialogAsync("drain", leader);
        await page.ReasonAsync("new kernel");
        await page.DryRunAsync($"Would be done: {leader} is drained and releases dispatcher.");
        await page.SubmitAsync("Drain", $"{leader} is drained");
        await Expect(page.Member(leader)).ToContainTextAsync("Drained by anonymous: new kernel");
        await Expect(page.Election).ToContainTextAsync($"term {term + 1}");
        await Expect(page.Audit("drained").First).ToContainTextAsync("anonymous · new kernel");
        var next = await _cluster.LeaderAsync();
        Assert.NotEqual(leader, next);

        await page.OpenDialogAsync("hand-over");
        await page.ChooseAsync("Successor", leader);
        await page.SubmitRejectedAsync(OperatorPage.DoesNotFit, $"{leader} cannot lead dispatcher: it is drained by anonymous.");
        await page.Dialog.Locator("[data-close]").ClickAsync();

        await page.OpenDialogAsync("undrain", leader);
        await page.SubmitAsync("Undrain", $"{leader} may lead again");
        await Expect(page.Member(leader)).Not.ToContainTextAsync("Drained");
        await Expect(page.Audit("undrained").First).ToContainTextAsync(leader);
        await page.OpenDialogAsync("hand-over");
        await page.ChooseAsync("Successor", leader);
        await page.SubmitAsync("Hand over", $"{leader} leads dispatcher in term {term + 2}.");
        Assert.Equal(leader, await _cluster.LeaderAsync());
    }

    [LongFact]
    public async Task A_pause_prevents_promotion_and_a_second_pause_is_rejected()
    {
        var leader = await _cluster.LeaderAsync();
        var term = await _cluster.TermAsync();
        var others = _cluster.Running.Where(name => name != leader).ToArray();
        await using var view = await OpenAsync(others[0]);
        await using var second = await OpenAsync(others[1]);
        var (page, late) = (new OperatorPage(view), new OperatorPage(second));
        await late.OpenDialogAsync("pause");

        await page.OpenDialogAsync("pause");
        await page.ChooseAsync("Duration", "900000");
        await page.ReasonAsync("release day");
        await page.SubmitAsync("Pause", "dispatcher is paused");
        await Expect(page.Election).ToContainTextAsync("Paused by anonymous for 15 min: release day");
        await late.ReasonAsync("me too");
        await late.SubmitRejectedAsync(OperatorPage.DoesNotFit, "dispatcher is paused already, by anonymous: release day.");

        await _cluster.KillAsync(leader);
        await Expect(page.Election).ToContainTextAsync(new Regex($"No leader{leader}.+; paused"));
        await Expect(page.Request).ToBeHiddenAsync();
        await page.OpenDialogAsync("resume");
        await page.ReasonAsync("the release is out");
        await page.SubmitAsync("Resume", "dispatcher is resumed");

        // The next term proves that there was no earlier promotion. The audit trail shows the order.
        await Expect(page.Election).ToContainTextAsync($"term {term + 1}");
        await Expect(page.Audit("resumed").First).ToContainTextAsync("anonymous · the release is out");
        Assert.True(await OperatorPage.NumberAsync(page.Audit("resumed")) < await OperatorPage.NumberAsync(page.Audit("promoted")));
    }

    [LongFact]
    public async Task A_late_response_does_not_affect_the_next_dialog()
    {
        await using var view = await OpenAsync("n1");
        var page = new OperatorPage(view);
        var mayRespond = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await view.Page.RouteAsync("**/pause", async route =>
        {
            await mayRespond.Task;
            await route.ContinueAsync();
        });
        await page.OpenDialogAsync("pause");
        await page.ReasonAsync("release day");
        await page.SendAsync();
        await view.Page.Keyboard.PressAsync("Escape");
        await page.OpenDialogAsync("resign");
        await page.ReasonAsync("it is slow");
        mayRespond.SetResult();

        await Expect(page.Toasts).ToContainTextAsync("Pause: done");
        await Expect(page.Dialog).ToBeVisibleAsync();
        await Expect(page.Dialog.Locator("input[name=reason]")).ToHaveValueAsync("it is slow");
    }

    [LongFact]
    public async Task Drill()
    {
        // Exclude the coordinator: as the leader it would transfer coordination, and the gaps would not be measured.
        var leader = await _cluster.LeaderAsync();
        var status = await _cluster.StatusAsync(leader);
        var term = await _cluster.TermAsync();
        var target = _cluster.Running.First(name => name != leader && name != (string?)status["coordinator"]);
        await using var view = await OpenAsync(target);
        var page = new OperatorPage(view);

        await page.OpenDialogAsync("drill");
        await Expect(page.Dialog).ToContainTextAsync($"{leader} hands the leadership over and takes it back.");
        await page.ChooseAsync("Successor", target);
        await page.SubmitAsync("Run the drill", "Time without a leader: ");

        await Expect(page.Election).ToContainTextAsync($"term {term + 2}");
        await Expect(page.Election).ToContainTextAsync($"{leader} leads");
        await Expect(page.Audit("drill")).ToContainTextAsync("anonymous");
        await Expect(page.Audit("drill")).ToContainTextAsync($"{leader} → {target}");
        Assert.Equal(leader, await _cluster.LeaderAsync());
        view.AssertClean();

        // A second drill, whose handover succeeds and whose handover back is rejected.
        await page.OpenDialogAsync("drill");
        await page.ChooseAsync("Successor", target);
        await view.Page.RouteAsync("**/drill", route => route.FulfillAsync(new RouteFulfillOptions
        {
            Status = 409,
            ContentType = "application/problem+json",
            Body = $$"""{ "title": "Conflict", "status": 409, "detail": "{{target}} leads dispatcher now", "outcome": "Conflict", "term": {{term + 3}} }""",
        }));
        await page.SubmitRejectedAsync("The drill did not end as planned, but may be partly done.", $"{target} leads dispatcher now");
        await Expect(page.Response).Not.ToContainTextAsync("Nothing was done");
    }

    [LongFact]
    public async Task A_two_approval_policy_does_not_count_one_operator_twice()
    {
        await using var view = await OpenAsync("n1");
        var page = new OperatorPage(view);
        await page.OpenDialogAsync("policy");
        await page.ChooseAsync("Policy", "operator-approved");
        await page.Dialog.GetByLabel("Required approvals").FillAsync("2");
        await page.ReasonAsync("four eyes");
        await page.SubmitAsync("Set policy", "dispatcher is now operator-approved (2 approvals).");
        await Expect(page.Election).ToContainTextAsync("Policy operator-approved: requires an operator’s approval (2 operators)");
        await Expect(page.Audit("policy-set")).ToContainTextAsync("anonymous · four eyes");

        var leader = await _cluster.LeaderAsync();
        await _cluster.ActAsync("n1", $"members/{leader}/drain", new { reason = "a request, please" });
        await Expect(page.Request).ToContainTextAsync("0 of 2 approvals");
        await page.OpenDialogAsync("approve");
        await page.SubmitAsync("Approve", "1 of 2 approvals; other operators must approve");
        await Expect(page.Request).ToContainTextAsync("1 of 2 approvals");
        await Expect(page.Election).ToContainTextAsync("Awaiting approval");

        await page.OpenDialogAsync("approve");
        await page.SubmitRejectedAsync(OperatorPage.DoesNotFit, "another operator must approve it.");
        await Expect(page.Audit("approve-refused")).ToContainTextAsync("anonymous");
        await Expect(page.Audit("request-approved")).ToContainTextAsync("anonymous");
        await Expect(page.Election).ToContainTextAsync("Awaiting approval");
    }

    private async Task<WatchedPage> OpenAsync(string member)
    {
        var view = await chromium.OpenAsync();
        await view.GoAsync(_cluster.Address(member));
        return view;
    }
}
