using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Failover.Tests.Leaderships.Services;

/// <summary>A hosted service on the leader gets the same calls as from a host.</summary>
public sealed class HostedLeaderServiceTests
{
    private static readonly string[] Stops = ["Stopping", "Stop", "Stopped"];

    private readonly Calls _calls = new();

    [Fact]
    public async Task All_six_methods_are_called_in_the_order_of_a_host()
    {
        await using var harness = CreateHarness();

        harness.Elect(term: 1);
        await _calls.ExpectAsync("Starting", "Start", "Started");
        harness.Orders.OnReleaseRequested(1, "drain");

        await _calls.ExpectAsync(Stops);
        Assert.Equal("released orders 1", await harness.Driver.NextAsync());
    }

    [Theory]
    [InlineData("Starting")]
    [InlineData("Starting", "Start")]
    [InlineData("Starting", "Start", "Started")]
    public async Task A_failure_aborts_the_start_and_stops_what_has_started(params string[] called)
    {
        _calls.Failing = [called[^1]];
        await using var harness = CreateHarness();

        harness.Elect(term: 1);

        await _calls.ExpectAsync([.. called, .. Stops]);
        Assert.Equal(
            $"resign orders 1 ServiceFailed: leader service Worker failed: InvalidOperationException: {called[^1]} failed",
            await harness.Driver.NextAsync());
    }

    [Fact]
    public async Task Each_stop_method_is_called_even_if_earlier_ones_threw()
    {
        _calls.Failing = Stops;
        await using var harness = CreateHarness();
        harness.Elect(term: 1);
        await _calls.ExpectAsync("Starting", "Start", "Started");

        harness.Orders.OnReleaseRequested(1, "drain");

        await _calls.ExpectAsync(Stops);
        await harness.Logs.NextAsync(1203);
    }

    [Fact]
    public async Task A_leadership_that_is_lost_during_the_start_starts_nothing_more()
    {
        await using var harness = CreateHarness();
        _calls.At("Starting", () => harness.Orders.OnReleaseRequested(1, "drain"));

        harness.Elect(term: 1);

        await _calls.ExpectAsync(["Starting", .. Stops]);
    }

    [Fact]
    public async Task A_background_service_that_returns_lives_until_a_stop_is_requested()
    {
        await using var harness = Harness.Create(builder => builder.AddLeaderHostedService<Subscriber>(Harness.Election));
        harness.Elect(term: 1);
        Assert.Equal("subscribe", await harness.Script.NextAsync());

        // No signal marks a stop that does not happen.
        await Task.Delay(TimeSpan.FromMilliseconds(200), TimeProvider.System, TestContext.Current.CancellationToken);
        harness.Script.Note("drain");
        harness.Orders.OnReleaseRequested(1, "drain");

        Assert.Equal("drain", await harness.Script.NextAsync());
        Assert.Equal("unsubscribe", await harness.Script.NextAsync());
        Assert.Equal("released orders 1", await harness.Driver.NextAsync());
        Assert.Empty(harness.Logs.Of(1210));
    }

    private Harness CreateHarness() => Harness.Create(builder =>
    {
        builder.Services.AddSingleton(_calls);
        builder.AddLeaderHostedService<Worker>(Harness.Election);
    });

    private sealed class Calls
    {
        private readonly ServiceScript _events = new();
        private (string Method, Action Act)? _hook;

        public IReadOnlyList<string> Failing { get; set; } = [];

        public void At(string method, Action act) => _hook = (method, act);

        public async Task ExpectAsync(params string[] methods)
        {
            foreach (var method in methods)
            {
                Assert.Equal(method, await _events.NextAsync());
            }
        }

        public async Task NoteAsync(string method, CancellationToken cancellationToken)
        {
            _events.Note(method);
            if (_hook is { } hook && hook.Method == method)
            {
                hook.Act();
                await cancellationToken.CancelledAsync();
            }

            if (Failing.Contains(method))
            {
                throw new InvalidOperationException($"{method} failed");
            }
        }
    }

    private sealed class Subscriber(ServiceScript script) : BackgroundService
    {
        public override void Dispose()
        {
            script.Note("unsubscribe");
            base.Dispose();
        }

        protected override Task ExecuteAsync(CancellationToken stoppingToken)
        {
            script.Note("subscribe");
            return Task.CompletedTask;
        }
    }

    private sealed class Worker(Calls calls) : IHostedLifecycleService
    {
        public Task StartingAsync(CancellationToken cancellationToken) => calls.NoteAsync("Starting", cancellationToken);

        public Task StartAsync(CancellationToken cancellationToken) => calls.NoteAsync("Start", cancellationToken);

        public Task StartedAsync(CancellationToken cancellationToken) => calls.NoteAsync("Started", cancellationToken);

        public Task StoppingAsync(CancellationToken cancellationToken) => calls.NoteAsync("Stopping", cancellationToken);

        public Task StopAsync(CancellationToken cancellationToken) => calls.NoteAsync("Stop", cancellationToken);

        public Task StoppedAsync(CancellationToken cancellationToken) => calls.NoteAsync("Stopped", cancellationToken);
    }
}
