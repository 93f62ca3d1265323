using Failover;
using Failover.Fencing;
using Microsoft.Extensions.DependencyInjection;
using Samples.Tests.Docs;
using Samples.Tests.Poller;
using FakeElection = Failover.Testing.FakeElection;

namespace Samples.Tests.Guides;

/// <summary>The subscriber of <c>docs/guides/leader-services.md</c>, with a fake clock.</summary>
public sealed class SubscriberRecipeTests
{
    private static readonly Type Subscriber =
        new DocsPage("docs/guides/leader-services.md", edit: code => code + PriceWorkload.Adapter).Load("PriceSubscriber");

    private readonly ManualTime _time = new();
    private readonly ProgressCounter _progress = new();
    private readonly List<int> _saved = [];
    private int _subscriptions;

    [Fact]
    public async Task A_closed_stream_is_retried_for_30_seconds()
    {
        var running = RunAsync(() => _subscriptions <= 2 ? ["keep-alive", $"{_subscriptions}"] : [], _saved.Add);

        await AssertFailsAsync<IOException>(running, retries: 30);
        Assert.Equal([1, 2], _saved);
        Assert.Equal(4, _progress.Reports);
    }

    [Fact]
    public Task A_keep_alive_does_not_hide_a_message_that_always_fails() =>
        AssertFailsAsync<InvalidDataException>(RunAsync(() => ["keep-alive", "1"], _ => throw new InvalidDataException()), retries: 30);

    [Fact]
    public Task A_subscription_that_reports_after_30_seconds_ends_the_series_of_failures() =>
        AssertFailsAsync<IOException>(RunAsync(() => _subscriptions == 11 ? After30Seconds("keep-alive") : [], _saved.Add), retries: 40);

    [Fact]
    public Task A_connection_that_times_out_does_not_end_the_series_of_failures() =>
        AssertFailsAsync<IOException>(RunAsync(() => After30Seconds(), _saved.Add), retries: 1);

    [Fact]
    public Task A_rejected_term_is_not_retried() =>
        AssertFailsAsync<StaleTermException>(RunAsync(() => ["1"], _ => throw new StaleTermException(1, 2)), retries: 0);

    private string[] After30Seconds(params string[] messages)
    {
        _time.Advance(TimeSpan.FromSeconds(30));
        return messages;
    }

    private async Task AssertFailsAsync<TError>(Task running, int retries)
        where TError : Exception
    {
        for (var retry = 0; retry < retries; retry++)
        {
            await _time.PassAsync(TimeSpan.FromSeconds(1));
        }

        await Assert.ThrowsAsync<TError>(running.SoonAsync);
        Assert.Equal(retries + 1, _subscriptions);
    }

    private async Task RunAsync(Func<string[]> subscribe, Action<int> save)
    {
        await using var services = new ServiceCollection()
            .AddLogging()
            .AddSingleton(Subscriber.Module.GetType("IPrices")!, Subscriber.Module.GetType("Adapter")!)
            .AddSingleton<Func<CancellationToken, IAsyncEnumerable<string>>>(SubscribeAsync)
            .AddSingleton<Func<int, Leadership, CancellationToken, Task>>(SaveAsync)
            .BuildServiceProvider();
        var election = new FakeElection("prices");
        election.Grant();
        await election.RunAsync(_progress.Wrap((LeaderService)ActivatorUtilities.CreateInstance(services, Subscriber, _time)));

        IAsyncEnumerable<string> SubscribeAsync(CancellationToken lost)
        {
            _subscriptions++;
            return subscribe().ToAsyncEnumerable();
        }

        Task SaveAsync(int price, Leadership leadership, CancellationToken lost)
        {
            save(price);
            return Task.CompletedTask;
        }
    }
}
