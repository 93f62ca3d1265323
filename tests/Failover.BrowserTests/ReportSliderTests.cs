using Comparison.Serving;
using Failover.BrowserTests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Failover.BrowserTests;

/// <summary>The sliders, the bars and the verdict of the sample report agree with each other.</summary>
public sealed class ReportSliderTests(Chromium chromium) : IAsyncLifetime
{
    /// <summary>Moves all sliders over their range. Returns each policy that a verdict named, and marks it if another lost less.</summary>
    private const string NamedPolicies = """
        () => {
          const named = {
            'Immediate automatic': ['automatic'], 'Automatic within': ['limits'], 'Automatic promotion after': ['delay'],
            'Approval': ['approval'], 'Waiting': ['approval', 'delay'],
          };
          const minutesOf = key => Number(document.querySelector(`.policy.${key} .minutes`).textContent);
          const found = new Set();

          function sweep([[id, step], ...others]) {
            const slider = document.getElementById(id);
            for (let position = 0; position <= slider.max; position += step) {
              slider.value = position;
              slider.dispatchEvent(new Event('input'));
              if (others.length) sweep(others);
              else check();
            }
          }

          function check() {
            const verdict = document.getElementById('pays').textContent;
            const least = Math.min(...['automatic', 'limits', 'delay', 'approval'].map(minutesOf));
            for (const key of named[Object.keys(named).find(start => verdict.startsWith(start))])
              found.add(minutesOf(key) === least ? key : `${key}, although another policy loses less`);
          }

          sweep([['freeze', 1], ['delay', 25], ['reaction', 10], ['price', 10]]);
          return [...found].sort();
        }
        """;

    private WatchedPage _view = null!;

    private IPage Page => _view.Page;

    public async ValueTask InitializeAsync()
    {
        _view = await chromium.OpenAsync(1280, height: 800);
        await Page.RouteAsync(
            "**/*", route => route.FulfillAsync(new() { ContentType = "text/html", Body = PageFiles.Read("report/finished.html") }));
        await Page.GotoAsync($"{RecordedLesson.Address}/report");
        await Page.Locator("summary").ClickAsync();
    }

    public ValueTask DisposeAsync() => _view?.DisposeAsync() ?? ValueTask.CompletedTask;

    [Fact]
    public async Task A_narrow_lead_decides_the_verdict()
    {
        await Page.Locator("#freeze").PressAsync("End");
        await Page.Locator("#price").FillAsync("45");
        await Page.Locator("#reaction").FillAsync("66");

        await Expect(Page.Locator(".policy:not(.approval) .minutes")).ToHaveTextAsync(["26", "26", "24"]);
        Assert.Equal("Automatic within limits loses least.", await Page.Locator("#pays").TextContentAsync());
        await _view.ScreenshotAsync("lesson-report-narrow-lead");
    }

    [Fact]
    public async Task The_projection_states_that_a_crashed_leader_stays_down()
    {
        var assumption = Page.Locator("h2:has-text('Yearly projection') + p");

        Assert.Contains("a crashed leader stays down", string.Concat(await assumption.AllInnerTextsAsync()), StringComparison.Ordinal);
        foreach (var scheme in new[] { ColorScheme.Light, ColorScheme.Dark })
        {
            await _view.ShowOnAsync(360, 740, scheme);
            await assumption.ScrollIntoViewIfNeededAsync();
            await Expect(assumption).ToBeInViewportAsync(new() { Ratio = 1 });
            await _view.ScreenshotAsync($"lesson-report-projection-{scheme}", fullPage: false);
        }
    }

    [Fact]
    public async Task The_verdict_names_a_policy_with_the_shortest_bar_at_every_setting() =>
        Assert.Equal(["approval", "automatic", "delay", "limits"], await Page.EvaluateAsync<string[]>(NamedPolicies));

    [Fact]
    public async Task The_sliders_return_to_the_default_figures_when_Back_reloads_the_page()
    {
        var defaults = await ReadSlidersAsync();
        foreach (var slider in await Page.Locator("input").AllAsync())
        {
            await slider.PressAsync("End");
        }

        await Page.GotoAsync($"{RecordedLesson.Address}/elsewhere");
        await Page.GoBackAsync();

        Assert.Equal(defaults, await ReadSlidersAsync());

        // The browser restores form fields in a task after the load event.
        Task<string[]> ReadSlidersAsync() => Page.Locator("input").EvaluateAllAsync<string[]>(
            "async all => { await new Promise(done => setTimeout(done)); return all.map(one => `${one.value}: ${one.ariaValueText}`); }");
    }
}
