using System.Diagnostics.Metrics;
using Failover.Leaderships;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Failover.Tests.Leaderships.Groups;

/// <summary>A key source on manual time. The member has no session, so joins and leaves take effect at once.</summary>
public sealed class KeySourceTests : IAsyncLifetime
{
    private const string Tenant = "tenant";

    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan ReadTimeout = TimeSpan.FromSeconds(20);

    private readonly Store _store = new();
    private readonly Harness _harness;
    private readonly KeySourceService _service;

    public KeySourceTests()
    {
        _harness = Harness.Create(failover => failover
            .UseKeys<Source>("Tenant", Interval, source => source.Timeout = ReadTimeout)
            .AddElectionGroup(Tenant)
            .Services.AddSingleton(_store).AddMetrics());
        _service = _harness.Services.GetServices<IHostedService>().OfType<KeySourceService>().Single();
    }

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private string Joined =>
        string.Join(' ', _harness.Services.GetRequiredService<IElectionGroups>().GetJoined(Tenant).Select(joined => joined.Key.Key));

    public ValueTask InitializeAsync() => new(_service.StartAsync(Token));

    public async ValueTask DisposeAsync()
    {
        await _service.StopAsync(CancellationToken.None).SoonAsync();
        await _harness.DisposeAsync();
    }

    [Fact]
    public async Task Each_read_has_its_own_scope_and_replaces_the_keys()
    {
        await StartWithAsync("a", "b", "a");
        Assert.Equal("a b", Joined);

        await ReadNextAsync("b", "c");

        Assert.Equal(("b c", 2), (Joined, _store.Disposed));
        Assert.Empty(_harness.Logs.Warnings);
    }

    [Fact]
    public async Task A_failed_read_keeps_the_keys_and_is_retried_before_the_interval()
    {
        await StartWithAsync("a", "b");
        Assert.Equal(0, ReadFailingGauge());

        _store.Read = _ => throw new IOException("no database");
        _harness.Time.Advance(Interval);
        await _harness.Time.PassAsync(TimeSpan.FromSeconds(1));

        Assert.Contains("no database", await _harness.Logs.WaitForAsync(1440, "consecutive failures: 2"), StringComparison.Ordinal);
        Assert.Equal(("a b", 1), (Joined, ReadFailingGauge()));

        _store.Return("a", "b", "c");
        await _harness.Time.PassAsync(TimeSpan.FromSeconds(2));

        await _harness.Logs.WaitForAsync(1442);
        Assert.Equal(("a b c", 0), (Joined, ReadFailingGauge()));
    }

    [Fact]
    public async Task A_group_is_unread_until_its_first_successful_read()
    {
        var groups = _harness.Services.GetRequiredService<IElectionGroups>();
        _harness.Start.End();
        await _harness.Logs.WaitForAsync(1440);
        Assert.Equal([Tenant], groups.GetUnreadGroups());

        _store.Return();
        await _harness.Time.PassAsync(TimeSpan.FromSeconds(1));
        await _harness.Time.WaitForTimerAsync(Interval);
        Assert.Empty(groups.GetUnreadGroups());

        _store.Read = _ => throw new IOException("no database");
        _harness.Time.Advance(Interval);
        await _harness.Logs.WaitForAsync(1440, "no database");
        Assert.Empty(groups.GetUnreadGroups());
    }

    [Fact]
    public async Task A_read_that_times_out_is_cancelled_and_fails()
    {
        await StartWithAsync("a");
        var reading = new TaskCompletionSource();
        _store.Read = async cancelled =>
        {
            reading.SetResult();
            await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, cancelled);
            return [];
        };
        _harness.Time.Advance(Interval);
        await reading.Task.SoonAsync();

        _harness.Time.Advance(ReadTimeout);

        await _harness.Logs.WaitForAsync(1440, "longer than KeySourceOptions.Timeout (20 s)");
        Assert.Equal(("a", 1), (Joined, ReadFailingGauge()));
    }

    [Fact]
    public async Task A_read_that_ignores_its_timeout_is_reported_and_its_late_result_is_discarded()
    {
        await StartWithAsync("a");
        var reading = new TaskCompletionSource();
        var result = new TaskCompletionSource<IReadOnlyCollection<string>>();
        _store.Read = _ =>
        {
            reading.SetResult();
            return result.Task;
        };
        _harness.Time.Advance(Interval);
        await reading.Task.SoonAsync();

        _harness.Time.Advance(ReadTimeout * 2);

        await _harness.Logs.WaitForAsync(1441);
        Assert.Equal(1, ReadFailingGauge());
        result.SetResult([]);
        await _harness.Logs.WaitForAsync(1440, "longer than");
        Assert.Equal("a", Joined);
    }

    [Fact]
    public async Task Invalid_keys_are_skipped_and_logged_once()
    {
        string[] keys = ["a", "", null!, "\u001b" + new string('x', 2_000), "\ud800", "b"];

        await StartWithAsync(keys);
        await ReadNextAsync(keys);

        var warning = Assert.Single(_harness.Logs.Warnings);
        Assert.StartsWith("1443 Group tenant: key source Source returned invalid keys", warning, StringComparison.Ordinal);
        Assert.Contains(@"'', '\u{1b}xxx", warning, StringComparison.Ordinal);
        Assert.Contains("and 1 more", warning, StringComparison.Ordinal);
        Assert.Equal(("a b", 0), (Joined, ReadFailingGauge()));
    }

    [Fact]
    public async Task Only_a_read_that_drops_more_than_half_of_the_keys_logs_a_warning()
    {
        await StartWithAsync("a", "b", "c", "d", "e", "f");

        await ReadNextAsync("a", "b", "c");
        await ReadNextAsync("a", "x", "y");

        Assert.Contains("dropped 2 of 3 keys", Assert.Single(_harness.Logs.Of(1444)), StringComparison.Ordinal);
        Assert.Equal("a x y", Joined);
    }

    [Theory]
    [InlineData(false, "returned null")]
    [InlineData(true, "at most 50000 elections")]
    public async Task An_unusable_result_is_a_failed_read(bool isTooLong, string problem)
    {
        await StartWithAsync("a");

        _store.Return(isTooLong ? [.. Enumerable.Range(0, 50_001).Select(key => $"{key}")] : null!);
        _harness.Time.Advance(Interval);

        await _harness.Logs.WaitForAsync(1440, problem);
        Assert.Equal("a", Joined);
    }

    [Fact]
    public async Task A_read_during_the_shutdown_changes_nothing()
    {
        await StartWithAsync("a");
        _harness.Services.GetRequiredService<ElectionGroups>().Stop();

        await ReadNextAsync("a", "b");

        Assert.Equal("a", Joined);
        Assert.Empty(_harness.Logs.Warnings);
    }

    [Fact]
    public void A_second_source_and_an_invalid_time_are_rejected()
    {
        var failover = new ServiceCollection().AddFailover().UseKeys<Source>(Tenant, Interval);

        var second = Assert.Throws<ArgumentException>(() => failover.UseKeys<Source>("TENANT", Interval));
        var interval = Assert.Throws<ArgumentOutOfRangeException>(() => failover.UseKeys<Source>("other", TimeSpan.Zero));
        var timeout = Assert.Throws<ArgumentOutOfRangeException>(
            () => failover.UseKeys<Source>("other", Interval, source => source.Timeout = Timeout.InfiniteTimeSpan));

        Assert.StartsWith("UseKeys<Source>(\"tenant\") has already been called", second.Message, StringComparison.Ordinal);
        Assert.Contains("interval must be from 1 ms to 1 day", interval.Message, StringComparison.Ordinal);
        Assert.Contains("Timeout must be from 1 ms to 1 day", timeout.Message, StringComparison.Ordinal);
    }

    private Task StartWithAsync(params string[] keys)
    {
        _store.Return(keys);
        _harness.Start.End();
        return _harness.Time.WaitForTimerAsync(Interval);
    }

    private Task ReadNextAsync(params string[] keys)
    {
        _store.Return(keys);
        _harness.Time.Advance(Interval);
        return _harness.Time.WaitForTimerAsync(Interval);
    }

    private int ReadFailingGauge()
    {
        var factory = _harness.Services.GetRequiredService<IMeterFactory>();
        List<int> values = [];
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, _) =>
        {
            if (instrument.Meter.Scope == factory && instrument.Name == "failover.key_source.failing")
            {
                listener.EnableMeasurementEvents(instrument);
            }
        };
        listener.SetMeasurementEventCallback<int>((_, value, tags, _) =>
        {
            Assert.Contains(new KeyValuePair<string, object?>("failover.election", "tenant~*"), tags.ToArray());
            values.Add(value);
        });
        listener.Start();
        listener.RecordObservableInstruments();
        return Assert.Single(values);
    }

    private sealed class Store
    {
        public Func<CancellationToken, Task<IReadOnlyCollection<string>>> Read { get; set; } = _ => throw new IOException("too early");

        public int Disposed { get; set; }

        public void Return(params string[] keys) => Read = _ => Task.FromResult<IReadOnlyCollection<string>>(keys);
    }

    private sealed class Source(Store store) : IElectionKeySource, IDisposable
    {
        public Task<IReadOnlyCollection<string>> GetKeysAsync(CancellationToken cancellationToken) => store.Read(cancellationToken);

        public void Dispose() => store.Disposed++;
    }
}
