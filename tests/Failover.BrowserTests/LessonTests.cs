using System.Text.RegularExpressions;
using Failover.BrowserTests.Support;
using Failover.Tests.Shared;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>What a class does in a lesson: it rejects everything, decides on a surprise, and takes the fence away. With three phones.</summary>
[Collection<ComparisonProgram>]
public sealed class LessonTests(Chromium chromium, ComparisonProgram comparison) : IAsyncLifetime
{
    private const int Phones = 3;
    private const int Members = 3;
    private const int MostFreezes = 20;

    /// <summary>With as many rows as there are experiments, each with a verdict. At once: the page soon writes its own rows again.</summary>
    private const string SixRowsFit = """
        () => {
          const body = document.querySelector('#results tbody'), box = body.closest('.scroll');
          while (body.rows.length < 6) body.append(body.rows[0].cloneNode(true));
          while (body.rows.length > 6) body.deleteRow(0);
          return box.scrollHeight <= box.clientHeight;
        }
        """;

    private static readonly TimeSpan VotePatience = TimeSpan.FromMinutes(5);

    private readonly List<WatchedPage> _phones = [];
    private WatchedPage _projector = null!;
    private ComparisonView _page = null!;

    public async ValueTask InitializeAsync()
    {
        chromium.Require();
        _projector = await chromium.OpenAsync(1280, height: 800);
        _page = new ComparisonView(_projector);
        await _page.GoAsync(await comparison.AddressAsync());
        await _page.SettleAsync();
        var found = Regex.Match(comparison.Output, @"Phones find theirs at \S+?:(\d+), code (\d{4})");
        for (var i = 0; i < Phones; i++)
        {
            // As the QR code has it.
            var phone = await chromium.OpenAsync(390, height: 844);
            await phone.Page.GotoAsync($"http://127.0.0.1:{found.Groups[1].Value}/#{found.Groups[2].Value}");
            _phones.Add(phone);
        }

        await Expect(_page.Page.Locator("#phones")).ToContainTextAsync($"{Phones} phones");
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var view in _phones.Append(_projector).OfType<WatchedPage>())
        {
            await view.DisposeAsync();
        }
    }

    [MoreFact]
    public async Task A_class_that_rejects_everybody_promotes_one_or_starts_over()
    {
        var (seat, undecided) = (_page.Page.Locator(".request.seat"), _page.Page.Locator("#lesson").GetByText("First decide: Operator-approved has no leader."));
        await RejectAllAsync(seat);
        await Expect(undecided).ToBeVisibleAsync();
        await Expect(_page.Page.Locator("#faults button:enabled")).ToHaveCountAsync(0);
        await _page.ExpectInViewAsync("lesson-rejected", width => width > 800 ? [".seat button", "#lesson", "#faults button"] : [".seat button"]);
        await _projector.ShowOnAsync(1280, 800, ColorScheme.Light);
        await seat.Locator("button").First.ClickAsync();
        await Expect(_page.Approval.Locator(".leader:not(.nobody)")).ToBeVisibleAsync();
        await Expect(seat).ToHaveCountAsync(0);

        await _page.SettleAsync();
        await RejectAllAsync(seat);
        await _page.Button("Start over").ClickAsync();
        await Expect(_page.Approval.Locator(".leader:not(.nobody)")).ToBeVisibleAsync();
        await Expect(_page.Page.Locator("#results tbody th")).ToHaveCountAsync(0);
        _projector.AssertClean();
    }

    [OptInTheory(OptIn.MoreCases)]
    [InlineData("kill-leader", "Kill the leader", "right: it was dead")]
    [InlineData("hang-leader", "Freeze the leader", "wrong: it was alive")]
    [InlineData("cut-leader", "Cut it off", "wrong: it was alive")]
    public async Task A_surprise_is_named_nowhere_until_the_class_has_decided(string fault, string title, string verdict)
    {
        var status = await _page.Page.EvaluateAsync<int>(
            "async path => (await fetch(path, { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: '{ \"seconds\": 120, \"isSecret\": true }' })).status",
            $"faults/{fault}");
        Assert.Equal(202, status);
        var row = _page.Page.Locator("#results tbody tr").Last;
        await Expect(row.Locator("th")).ToHaveTextAsync("Surprise 120 s");
        await Expect(_page.Approval.Locator(".members .hurt")).ToContainTextAsync("gives no answer");
        await Expect(_phones[0].Page.Locator("section:not([hidden]) .approve")).ToBeVisibleAsync();
        var shown = await _page.Page.Locator("body").InnerTextAsync();
        Assert.DoesNotMatch(@"SIG(KILL|STOP)|\bfrozen \(|is cut off from", shown);
        Assert.Equal("Surprise 120 s", await row.Locator("th").InnerTextAsync());
        await _projector.PictureAsync($"lesson-surprise-{fault}", isWhole: false);

        await VoteUntilAsync("approve", _page.Approval.Locator(".leader:not(.nobody)"));

        await Expect(row.Locator("th")).ToHaveTextAsync($"Surprise: {title} 120 s");
        await Expect(row.Locator("td.approval")).ToContainTextAsync(verdict);
        await Expect(_phones[0].Page.Locator("#state")).ToContainTextAsync(new Regex(@"Operator-approved: n\d was promoted after .+ You: approve, "));
        await _phones[0].PictureAsync($"lesson-phone-{fault}");
        await _page.EndFaultAsync();
        await _page.SettleAsync();

        // The row has the time that it did last.
        await Expect(row.Locator("th")).ToHaveTextAsync(new Regex($@"^Surprise: {title} (?!120 )\d+ s$"));
        await _projector.PictureAsync($"lesson-surprise-{fault}-over", isWhole: false);

        // The report opens with the class against the machine. Two of three decide, so the third may have been too late.
        await _page.Page.GotoAsync($"{await comparison.AddressAsync()}/report");
        await Expect(_page.Page.Locator("#today tbody tr").Last).ToContainTextAsync(new Regex(@"\D[23] approve, 0 reject"));
        await _projector.PictureAsync("lesson-report", isWhole: false);
    }

    /// <summary>With the fence nothing is: Comparison.Tests freezes leaders with it.</summary>
    [MoreFact]
    public async Task Without_the_fence_the_same_freeze_does_work_twice()
    {
        var twice = _page.Automatic.Locator(".members .twice");
        await Expect(twice).ToHaveCountAsync(0);
        await _page.Page.Locator("#fence").UncheckAsync();

        // A machine that is too busy for the lesson is the more urgent news.
        await Expect(_page.Page.Locator("#state")).ToContainTextAsync(new Regex("No fence|busy with something else"));
        await FreezeUntilAsync(twice);
        await Expect(twice).ToHaveTextAsync(new Regex(@"^\d+ done twice$"));
        await _projector.PictureAsync("lesson-fence-off", isWhole: false);
        Assert.True(await _page.Page.EvaluateAsync<bool>(SixRowsFit), "The discussion needs all six experiments in view.");

        await _page.Page.Locator("#fence").CheckAsync();
        await Expect(_page.Page.Locator("#state")).Not.ToContainTextAsync("No fence");
        await _page.Button("Start over").ClickAsync();
        await Expect(twice).ToHaveCountAsync(0);
    }

    /// <summary>On a busy machine the next leader may be late, or nothing waits to be written: then the same is done again.</summary>
    private async Task FreezeUntilAsync(ILocator seen)
    {
        for (var tries = 0; await seen.CountAsync() == 0; tries++)
        {
            Assert.True(tries < MostFreezes, "No freeze had that effect.");
            await _page.SettleAsync();
            await _page.Page.Locator("#seconds").GetByText("5 s", new LocatorGetByTextOptions { Exact = true }).ClickAsync();
            await _page.Button("Freeze the leader").ClickAsync();
            await Expect(_page.Button("Freeze the leader")).ToHaveAttributeAsync("aria-pressed", "true");
            await _page.SettleAsync();
            await Task.Delay(TimeSpan.FromSeconds(1), TimeProvider.System, TestContext.Current.CancellationToken);
        }
    }

    /// <summary>Stops the leader, and lets the phones reject each candidate, also the old leader when it is back.</summary>
    private async Task RejectAllAsync(ILocator seat)
    {
        await _page.Button("Stop it gracefully").ClickAsync();
        await VoteUntilAsync("reject", seat.Locator("button").Nth(Members - 1));
        await Expect(_page.Page.Locator("button[aria-pressed=true]")).ToHaveCountAsync(0);
    }

    /// <summary>All phones that are asked say the same, again when the question has changed; the last ones may be too late.</summary>
    private async Task VoteUntilAsync(string verb, ILocator seen)
    {
        var began = TimeProvider.System.GetTimestamp();
        while (!await seen.IsVisibleAsync())
        {
            Assert.True(TimeProvider.System.GetElapsedTime(began) < VotePatience, "The votes lead to nothing.");
            foreach (var phone in _phones)
            {
                await phone.Page.Locator($"section:not([hidden]) .buttons:not([hidden]) .{verb}").EvaluateAllAsync<object?>("buttons => buttons.forEach(button => button.click())");
            }

            await Task.Delay(TimeSpan.FromMilliseconds(300), TimeProvider.System, TestContext.Current.CancellationToken);
        }
    }
}
