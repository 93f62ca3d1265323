using System.Text.RegularExpressions;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests.Support;

/// <summary>The dashboard in the hands of an operator: commands through their dialogs, and what is seen of them afterwards.</summary>
internal sealed class OperatorPage(WatchedPage view)
{
    public const string DoesNotFit = "The command conflicts with the current state. Nothing was done.";

    public IPage Page => view.Page;

    /// <summary>The row of the sample's election, which is expanded because it is the only one.</summary>
    public ILocator Election => Row("dispatcher");

    public ILocator Rows => Page.Locator("tbody.election");

    public ILocator Request => Page.Locator("article.request");

    public ILocator Dialog => Page.Locator("#dialog");

    /// <summary>What the dialog says came of a command that was not done.</summary>
    public ILocator Answer => Dialog.Locator(".answer");

    /// <summary>What the dialog says has changed since it was opened.</summary>
    public ILocator Warning => Dialog.Locator(".warning");

    public ILocator Toasts => Page.Locator("#toasts");

    public ILocator Row(string election) => Page.Locator($"tbody.election[data-key='{election}']");

    public ILocator Total(string name) => Page.Locator($"#total-{name}");

    public ILocator Member(string name) => Page.Locator($"#members tr[data-key='{name}']");

    /// <summary>The records of the audit trail with a verb, newest first.</summary>
    public ILocator Audit(string verb) => Page.Locator($"#audit-list tr[data-verb={verb}]");

    /// <summary>Those of them about one thing, such as <c>term 3</c> or <c>request 2</c>.</summary>
    public ILocator Audit(string verb, string about) => Audit(verb).Filter(new LocatorFilterOptions { HasTextRegex = new Regex($"{about}(?!\\d)") });

    /// <summary>The number of a record of the audit trail.</summary>
    public static async Task<int> NumberAsync(ILocator record) =>
        int.Parse(await record.First.Locator("td").First.InnerTextAsync(), System.Globalization.CultureInfo.InvariantCulture);

    /// <summary>Opens the dialog of a command about the election, or about a member, and checks it.</summary>
    public async Task AskAsync(string act, string? member = null)
    {
        await Page.Locator($"button[data-act={act}]{(member is null ? "" : $"[data-member={member}]")}").First.ClickAsync();
        await Expect(Dialog).ToBeVisibleAsync();
        Assert.Empty(await PageCheck.ProblemsAsync(Page));
    }

    public Task ReasonAsync(string reason) => Dialog.Locator("input[name=reason]").FillAsync(reason);

    public Task ChooseAsync(string label, string value) => Dialog.GetByLabel(label, new LocatorGetByLabelOptions { Exact = true }).SelectOptionAsync(value);

    /// <summary>Asks what would happen; nothing may.</summary>
    public async Task TryAsync(string would)
    {
        await Dialog.Locator("button[value=try]").ClickAsync();
        await Expect(Answer).ToHaveTextAsync($"Nothing was changed. {would}");
    }

    public Task SendAsync() => Dialog.Locator("button[value=go]").ClickAsync();

    /// <summary>Sends, and waits until the page says that it was done.</summary>
    public async Task DoAsync(string done, string outcome)
    {
        await SendAsync();
        await Expect(Toasts).ToContainTextAsync(new Regex($"{Regex.Escape(done)}: done.*{Regex.Escape(outcome)}"));
        await Expect(Dialog).ToBeHiddenAsync();
    }

    /// <summary>Sends, and waits until the dialog says, in words, why it was not done.</summary>
    public async Task RefusedAsync(string headline, string detail)
    {
        await SendAsync();
        await Expect(Answer).ToContainTextAsync(headline);
        await Expect(Answer).ToContainTextAsync(detail);
        await Expect(Dialog).ToBeVisibleAsync();
    }
}
