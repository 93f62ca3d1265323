using Failover.BrowserTests.Support;
using Microsoft.Playwright;
using static Failover.BrowserTests.Outcomes.CommandScope;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests.Outcomes;

/// <summary>
/// Every command that the page offers, against every <see cref="Ending"/>. In each cell, the page's verdict agrees with what the cluster
/// did, or states that the outcome is unknown.
/// </summary>
public sealed class OutcomeTableTests(Chromium chromium)
{
    /// <summary>Otherwise most of a cell's time is the delay before the retry.</summary>
    private const string FasterTimers = """
        const original = setTimeout;
        window.setTimeout = (action, ms) => original(action, ms <= 250 || ms === 1000 ? ms / 4 : ms);
        """;

    private static readonly PageCommand[] ElectionCommands =
    [
        new("approve", Election, cluster => cluster.VacateAsync()),
        new("reject", Election, cluster => cluster.VacateAsync()),
        new("promote", Election, cluster => cluster.VacateAsync()) { FillAsync = (page, _) => page.ChooseAsync("Candidate", "web2") },
        new("hand-over", Election, cluster => cluster.LeadAsync()),
        new("resign", Election, cluster => cluster.LeadAsync()),
        new("drill", Election, cluster => cluster.LeadAsync()),
        new("pause", Election, cluster => cluster.LeadAsync()),
        new("resume", Election, cluster => cluster.PauseAsync()),
        new("policy", Election, cluster => cluster.RequireOneApprovalAsync())
        {
            FillAsync = (page, _) => page.Dialog.GetByLabel("Required approvals").FillAsync("2"),
        },
        new("remove", Election, cluster => cluster.AbandonAsync()),
    ];

    private static readonly PageCommand[] Commands =
    [
        .. ElectionCommands,
        .. ElectionCommands.Select(command => command with { Scope = Bulk }),
        new("balance", Bulk, cluster => cluster.UnbalanceAsync()),
        new("drain", Member, cluster => cluster.SetDrainedAsync(cluster.Subject, isDrained: false)),
        new("undrain", Member, cluster => cluster.SetDrainedAsync(cluster.Subject, isDrained: true)),
        new("add-member", Voters, cluster => cluster.SetVotingAsync(isVoter: false)),
        new("remove-member", Voters, cluster => cluster.SetVotingAsync(isVoter: true)),
        new("replace-member", Voters, cluster => cluster.PrepareReplacementAsync())
        {
            FillAsync = (page, cluster) => page.ChooseAsync("New voter", cluster.Spare),
        },
        new("move-member", Voters, cluster => cluster.StopVoterAsync())
        {
            FillAsync = (page, cluster) =>
                page.Dialog.Locator("[name=address]").FillAsync(cluster.Members.Network.AddressOf(cluster.NextName()).ToString()!),
        },
    ];

    public static TheoryData<string> Names => [.. Commands.Select(command => command.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task The_verdict_agrees_with_what_the_cluster_did(string name)
    {
        chromium.Require();
        var command = Commands.Single(command => command.Name == name);
        await using var cluster = new CommandCluster(command);
        await cluster.StartAsync();
        await command.PrepareAsync(cluster);
        await using var app = Fleet.Serve(cluster.Members["n1"]);
        await app.StartAsync(TestContext.Current.CancellationToken);
        await using var view = await chromium.OpenAsync();
        await view.Page.AddInitScriptAsync(FasterTimers);
        await view.GoAsync(app.Urls.Single());
        var page = new OperatorPage(view);

        List<string> wrong = [];
        foreach (var ending in Enum.GetValues<Ending>().Where(ending => ending != Ending.LaterBatchFails || command.Scope == Bulk))
        {
            await (ending > Ending.LostThenSuccess ? command.PrepareAsync(cluster) : Task.CompletedTask);
            await OpenAsync(page, cluster, command);
            var before = cluster.Describe();

            var text = await SubmitAsync(page, ending);

            var changed = before.Except(cluster.Describe()).Count();
            var cell = $"{ending}: {changed} of {before.Length} changed, and the page shows \"{text}\"";
            TestContext.Current.TestOutputHelper!.WriteLine(cell);
            Assert.True(changed > 0 == ending >= Ending.LostThenSuccess, $"The cluster did not do what the cell is about. {cell}");
            var claim = Claim.Read(text);
            if (changed < claim.Least || changed > claim.Most || (!claim.IsCertain && IsKnowable(command, ending)))
            {
                wrong.Add(cell);
            }
        }

        Assert.True(wrong.Count == 0, string.Join(Environment.NewLine, wrong));
        view.AssertNoFault();
    }

    [Fact]
    public async Task The_table_has_every_command_of_the_page()
    {
        chromium.Require();
        await using var cluster = new SmallCluster(failover => failover.AddElection("mail").AddElection("reports"));
        await cluster.StartAsync(["mail", "reports"]);
        var page = await cluster.OpenAsync(chromium);
        await page.Selection.Locator(".commands").ClickAsync();
        await Expect(page.Dialog).ToBeVisibleAsync();

        var all = await page.Page.EvaluateAsync<string[]>(
            "async () => Object.keys((await import(new URL('js/commands.js', location))).commands)");
        var inMenu = await page.Dialog.Locator("[data-verb]").EvaluateAllAsync<string[]>("all => all.map(button => button.dataset.verb)");

        Assert.Equal(all.Order(), Commands.Select(command => command.Verb).Distinct().Order());
        Assert.Equal(inMenu.Order(), Commands.Where(command => command.Scope == Bulk).Select(command => command.Verb).Order());
    }

    /// <summary>Whether the responses reveal the outcome, so that the page may not report it as unknown.</summary>
    private static bool IsKnowable(PageCommand command, Ending ending) => ending switch
    {
        Ending.LostThenUnavailable or Ending.LostThenConflict => false,

        // The retry of a balance plans again, and that of a removal does not find the election.
        Ending.LostThenSuccess => command.Verb is not ("balance" or "remove"),

        // A drill can lose its coordinator between its two handovers.
        Ending.LaterBatchFails => command.Verb != "drill",
        _ => true,
    };

    private static async Task OpenAsync(OperatorPage page, CommandCluster cluster, PageCommand command)
    {
        // A dialog names the term or the revision that the page shows, so the page must have caught up with the preparation.
        await Eventually.TrueAsync(
            "the page shows the latest audit record",
            async () => await OperatorPage.NumberAsync(page.Page.Locator("#audit-list tbody tr")) == cluster.Status.AuditCount);
        var button = command.Scope switch
        {
            Election => page.Page.Locator($"[data-act={command.Verb}][data-election]").Last,
            Bulk => page.Dialog.Locator($"[data-verb={command.Verb}]"),
            _ => page.Member(cluster.Subject).Locator($"[data-act={command.Verb}]"),
        };
        await (command.Scope == Bulk ? PressAsync(page.Selection.Locator(".commands")) : Task.CompletedTask);
        await PressAsync(button);
        await Expect(page.Dialog.Locator("button[value=go]")).ToBeEnabledAsync();
        await page.ReasonAsync("maintenance");
        await command.FillAsync(page, cluster);
    }

    /// <summary>Submits the dialog, and returns the verdict that it or a toast shows. Then removes both.</summary>
    private static async Task<string> SubmitAsync(OperatorPage page, Ending ending)
    {
        var connection = new FaultyConnection(ending);
        await page.Page.RouteAsync("**/failover/{elections/*/*,members/*/*,bulk/*,balance}", connection.HandleAsync);
        await PressAsync(page.Dialog.Locator(ending == Ending.DryRunWithoutResponse ? "button[value=try]" : "button[value=go]"));
        var text = await page.Page.Locator("#dialog[open] .answer.bad, #dialog[open] .answer:has-text('changed'), .toast").InnerTextAsync();
        await page.Page.UnrouteAllAsync();
        await page.Page.EvaluateAsync("() => { dialog.close(); dialog.replaceChildren(); toasts.replaceChildren(); }");
        return text.ReplaceLineEndings(" ");
    }

    /// <summary>A real click first waits for two frames, which adds up over the table. Other tests click these buttons.</summary>
    private static Task PressAsync(ILocator button) => button.And(button.Page.Locator(":enabled")).DispatchEventAsync("click");
}
