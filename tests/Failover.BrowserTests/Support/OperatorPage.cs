using System.Text.RegularExpressions;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests.Support;

/// <summary>A page object for the dashboard: runs commands through their dialogs, and locates their results.</summary>
internal sealed class OperatorPage(WatchedPage view)
{
    public const string DoesNotFit = "The command conflicts with the current state. Nothing was done.";

    /// <summary>The time after which a toast expires.</summary>
    public const int ToastMs = 12_000;

    public IPage Page => view.Page;

    /// <summary>The row of the sample's election, which is expanded because it is the only one.</summary>
    public ILocator Election => Row("dispatcher");

    public ILocator Rows => Page.Locator("tbody.election");

    public ILocator Request => Page.Locator("article.request");

    public ILocator Dialog => Page.Locator("#dialog");

    /// <summary>The dialog's explanation of a command that did not succeed.</summary>
    public ILocator Response => Dialog.Locator(".answer");

    /// <summary>The dialog's notice of changes since it was opened.</summary>
    public ILocator Warning => Dialog.Locator(".warning");

    public ILocator Toasts => Page.Locator("#toasts");

    /// <summary>The lines that name the causes of vacancies.</summary>
    public ILocator Vacancies => Page.Locator("#vacancies li");

    /// <summary>The bar that counts the checked or filtered elections.</summary>
    public ILocator Selection => Page.Locator("#selection");

    public ILocator Row(string election) => Page.Locator($"tbody.election[data-key='{election}']");

    public ILocator Total(string name) => Page.Locator($"#total-{name}");

    public ILocator Member(string name) => Page.Locator($"#members tr[data-key='{name}']");

    /// <summary>The audit records with a verb, newest first.</summary>
    public ILocator Audit(string verb) => Page.Locator($"#audit-list tr[data-verb={verb}]");

    /// <summary>The audit records with a verb and a subject, such as <c>term 3</c> or <c>request 2</c>.</summary>
    public ILocator Audit(string verb, string about) => Audit(verb).Filter(new LocatorFilterOptions { HasTextRegex = new Regex($"{about}(?!\\d)") });

    public static async Task<int> NumberAsync(ILocator record) =>
        int.Parse(await record.First.Locator("td").First.InnerTextAsync(), System.Globalization.CultureInfo.InvariantCulture);

    /// <summary>Hides or shows the tab. Headless Chromium never hides a page by itself.</summary>
    public async Task SetHiddenAsync(bool isHidden) => await Page.EvaluateAsync(
        """
        value => {
          Object.defineProperty(document, 'hidden', { value, configurable: true });
          document.dispatchEvent(new Event('visibilitychange'));
        }
        """,
        isHidden);

    /// <summary>Waits until the page is gray, and its title gives the reason.</summary>
    public async Task ExpectOutdatedAsync(string reason)
    {
        await Expect(Page).ToHaveTitleAsync(new Regex($"^{reason} · Failover"));
        await Expect(Page.Locator("main")).ToHaveCSSAsync("filter", "grayscale(1)");
    }

    /// <summary>Waits until the page is connected to the member, and is no longer marked as out of date.</summary>
    public async Task ExpectLiveAsync(string member)
    {
        await Expect(Page.Locator("#connection")).ToContainTextAsync($"Live from {member}");
        await Expect(Page).Not.ToHaveTitleAsync(new Regex("^(Disconnected|No session)"));
        await Expect(Page.Locator("main")).ToHaveCSSAsync("filter", "none");
    }

    /// <summary>Opens and checks the dialog of a command for the election or for a member.</summary>
    public async Task OpenDialogAsync(string act, string? member = null)
    {
        await Page.Locator($"button[data-act={act}]{(member is null ? "" : $"[data-member={member}]")}").First.ClickAsync();
        await Expect(Dialog).ToBeVisibleAsync();
        Assert.Empty(await PageCheck.ProblemsAsync(Page));
    }

    /// <summary>Chooses from the open menu of commands on many elections, and checks the dialog that follows.</summary>
    public async Task ChooseCommandAsync(string verb, string title)
    {
        await Dialog.Locator($".menu [data-verb={verb}]").ClickAsync();
        await Expect(Dialog.Locator("h2")).ToHaveTextAsync(title);
        Assert.Empty(await PageCheck.ProblemsAsync(Page));
    }

    public Task ReasonAsync(string reason) => Dialog.Locator("input[name=reason]").FillAsync(reason);

    public Task ChooseAsync(string label, string value) => Dialog.GetByLabel(label, new LocatorGetByLabelOptions { Exact = true }).SelectOptionAsync(value);

    /// <summary>Performs a dry run, which must have no effect.</summary>
    public async Task DryRunAsync(string would)
    {
        await Dialog.Locator("button[value=try]").ClickAsync();
        await Expect(Response).ToHaveTextAsync($"Nothing was changed. {would}");
    }

    public Task SendAsync() => Dialog.Locator("button[value=go]").ClickAsync();

    /// <summary>Submits the command, and waits until the page reports success.</summary>
    public async Task SubmitAsync(string done, string outcome)
    {
        await SendAsync();
        await Expect(Toasts).ToContainTextAsync(new Regex($"{Regex.Escape(done)}: done.*{Regex.Escape(outcome)}"));
        await Expect(Dialog).ToBeHiddenAsync();
    }

    /// <summary>Submits a command on many elections, and waits until the page reports that it succeeded for all.</summary>
    public async Task SubmitBulkAsync(string summary)
    {
        await SendAsync();
        await Expect(Toasts).ToContainTextAsync(summary);
        await Expect(Dialog).ToBeHiddenAsync();
    }

    /// <summary>Submits the command, and waits until the dialog explains the rejection.</summary>
    public async Task SubmitRejectedAsync(string headline, string detail)
    {
        await SendAsync();
        await Expect(Response).ToContainTextAsync(headline);
        await Expect(Response).ToContainTextAsync(detail);
        await Expect(Dialog).ToBeVisibleAsync();
    }
}
