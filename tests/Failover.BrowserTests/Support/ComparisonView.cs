using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Comparison.Faults;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests.Support;

internal sealed class ComparisonView(WatchedPage view)
{
    public static readonly object Landmarks = new { main = 1, h1 = 1 };

    private static readonly TimeSpan VoteTimeout = TimeSpan.FromMinutes(5);

    private static readonly string Layout =
        new StreamReader(typeof(ComparisonView).Assembly.GetManifestResourceStream("layout.js")!).ReadToEnd();

    public IPage Page => view.Page;

    public ILocator Automatic => Page.Locator(".lane.automatic");

    public ILocator Approval => Page.Locator(".lane.approval");

    public ILocator Request => Page.Locator(".request.approval");

    /// <summary>Matches while a fault is active.</summary>
    public ILocator Active => Page.Locator("#run[aria-pressed=true]");

    /// <summary>Matches while the next experiment can start.</summary>
    public ILocator Idle => Page.Locator("#run[aria-pressed=false]:enabled");

    /// <summary>Matches once an experiment has a conclusion and its fault has ended.</summary>
    public ILocator Next => Page.Locator("#next:not([hidden])");

    public ILocator Button(string name) => Page.GetByRole(AriaRole.Button, new PageGetByRoleOptions { Name = name, Exact = true });

    public async Task GoAsync(string address)
    {
        await Page.GotoAsync(address, new PageGotoOptions { WaitUntil = WaitUntilState.Commit });
        await Expect(Page.Locator(".lane")).ToHaveCountAsync(2);
    }

    /// <summary>Opens the page and waits until an experiment can start. Ends a fault that a failed test has left behind.</summary>
    public async Task OpenIdleAsync(string address)
    {
        await GoAsync(address);
        await EndFaultAsync();
        await SettleAsync();
    }

    /// <summary>Returns the text that overlaps other text or a plot, or is cut off.</summary>
    public Task<string[]> LayoutProblemsAsync() => Page.EvaluateAsync<string[]>(Layout);

    /// <summary>Selects an experiment and optionally its duration, and waits until the page shows that it runs.</summary>
    public async Task RunAsync(string key, int? seconds = null)
    {
        await SelectAsync(key);
        if (seconds is not null)
        {
            await SelectDurationAsync(seconds.Value);
        }

        await StartAsync();
    }

    public async Task SelectDurationAsync(int seconds)
    {
        await Page.Locator($"#seconds [value='{seconds}']").ClickAsync();
        await Expect(Page.Locator("#seconds [aria-current=true]")).ToHaveTextAsync($"{seconds} s");
    }

    /// <summary>Overrides the duration of each fault. By default, it lasts until the test ends it, however slow the machine is.</summary>
    public Task HoldFaultsAsync(int seconds = 600) => Page.RouteAsync("**/faults/*", route => route.ContinueAsync(new RouteContinueOptions
    {
        PostData = Encoding.UTF8.GetBytes(Regex.Replace(route.Request.PostData!, @"""seconds"":(\d+|null)", $@"""seconds"":{seconds}")),
    }));

    public async Task SelectAsync(string key)
    {
        var fault = LessonPath.Find(key)!;
        await (fault.Label is { } label
            ? Page.Locator("#faults").GetByText(label).ClickAsync()
            : Page.Locator("#more").SelectOptionAsync(key));
        if (fault.Variant is { } variant)
        {
            await Page.Locator("#variants").GetByText(variant).ClickAsync();
        }

        await Expect(Page.Locator("#question")).ToHaveTextAsync(fault.Asks);
        await Expect(Page.Locator("#run")).ToHaveTextAsync("Run");
    }

    /// <summary>Runs the selected experiment, and waits until the page shows that it runs.</summary>
    public async Task StartAsync()
    {
        // On a busy machine, a cluster can lose its leader or a member just before the click, and the server then rejects the experiment.
        // The hint disappears after a while, and a disabled button causes none, so an open request also counts as a rejection.
        var result = Automatic.Locator(".result:visible, .countdown:visible");
        var rejected = Page.Locator("#hint", new() { HasText = "Run waits" }).Or(Page.Locator(".request .approve:enabled:visible"));
        do
        {
            await ApproveUntilAsync(Idle.Or(result).First);
            await ClickIfPresentAsync(Page.Locator("main:has(:is(.predict, .guesses):not([hidden]))").Locator(Idle));
        }
        while (await WhichAsync(result, rejected) != result);
    }

    /// <summary>Starts a fault with arguments that the page does not offer. Like Run, it waits while a cluster is recovering.</summary>
    public Task InjectAsync(string key, string body) => Eventually.TrueAsync("a cluster is still recovering", async () =>
    {
        const string Post = """
            async ([path, body]) => {
              const response = await fetch(path, { method: 'POST', headers: { 'Content-Type': 'application/json' }, body });
              return response.status === 202 ? null : `${response.status} ${await response.text()}`;
            }
            """;
        await SettleAsync();
        if (await Page.EvaluateAsync<string?>(Post, new[] { $"faults/{key}", body }) is not { } rejection)
        {
            return true;
        }

        Assert.Matches("^409 .*Run waits", rejection);
        return false;
    });

    /// <summary>Opens the replay. An open request hides the button, and a busy machine can cause one during any fault.</summary>
    public Task OpenReplayAsync() => Eventually.TrueAsync("the replay is not open", async () =>
    {
        var button = Button("Replay the election");
        await ApproveUntilAsync(button);
        await ClickIfPresentAsync(button);
        return await Page.Locator("#replay-title").IsVisibleAsync();
    });

    /// <summary>Steps through the open replay from its start, and calls an action with the number of each step.</summary>
    public async Task StepThroughAsync(Func<int, Task> inspect)
    {
        await Page.Locator("#phases button").First.ClickAsync();
        var steps = await Page.Locator("#phases button").CountAsync();
        for (var step = 1; step <= steps; step++)
        {
            Assert.Contains($"Step {step} of {steps}", await Page.Locator("#replay-about").TextContentAsync(), StringComparison.Ordinal);
            await inspect(step);
            await Page.Keyboard.PressAsync("ArrowRight");
        }
    }

    /// <summary>Clicks Start over and confirms. It replaces the dialog, which <see cref="WatchedPage"/> would dismiss.</summary>
    public async Task StartOverAsync()
    {
        await Page.EvaluateAsync("() => { window.confirm = () => true; }");
        await Button("Start over").ClickAsync();
    }

    /// <summary>Ends the fault early, unless it has already ended.</summary>
    public Task EndFaultAsync() => ClickIfPresentAsync(Active);

    /// <summary>Waits until the fault has ended and both clusters have a leader. Approves any request that remains open.</summary>
    public async Task SettleAsync()
    {
        await Expect(Active).ToHaveCountAsync(0);

        // The button alone proves nothing, because a restart of all members can also be run without a leader.
        await ApproveUntilAsync(Page.Locator("body:not(:has(.leader.nobody))").Locator(Idle));
    }

    /// <summary>Approves all requests until an element is visible.</summary>
    public async Task ApproveUntilAsync(ILocator done)
    {
        var approve = Page.Locator(".request .approve:enabled");
        while (await WhichAsync(done, approve) != done)
        {
            await ClickIfPresentAsync(approve);
            await Task.Delay(TimeSpan.FromMilliseconds(300), TimeProvider.System, TestContext.Current.CancellationToken);
        }
    }

    /// <summary>Casts the same vote on each phone until an element is visible. A new revision of the request needs a new vote.</summary>
    public static async Task VoteUntilAsync(IReadOnlyList<WatchedPage> phones, string verb, ILocator done)
    {
        var began = TimeProvider.System.GetTimestamp();
        while (!await done.IsVisibleAsync())
        {
            Assert.True(TimeProvider.System.GetElapsedTime(began) < VoteTimeout, "The votes had no effect.");
            foreach (var phone in phones)
            {
                await ClickIfPresentAsync(phone.Page.Locator($"section:not([hidden]) .buttons:not([hidden]) .{verb}"));
            }

            await Task.Delay(TimeSpan.FromMilliseconds(300), TimeProvider.System, TestContext.Current.CancellationToken);
        }
    }

    /// <summary>Waits until one of the two is visible, and returns it.</summary>
    public static async Task<ILocator> WhichAsync(ILocator one, ILocator other)
    {
        await Expect(one.Or(other).First).ToBeVisibleAsync();
        return await one.IsVisibleAsync() ? one : other;
    }

    /// <summary>Clicks a button that can disappear at any moment, for example when the old leader returns.</summary>
    public static Task ClickIfPresentAsync(ILocator button) =>
        button.EvaluateAllAsync<JsonElement?>("buttons => buttons.forEach(button => button.click())");
}
