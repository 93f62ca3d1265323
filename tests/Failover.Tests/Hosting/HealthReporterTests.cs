using Failover.Driver;
using Failover.Elections;
using Failover.Hosting;
using Failover.Leases;
using Failover.Membership;
using Failover.Sessions;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Failover.Tests.Hosting;

/// <summary>A member can report itself as unhealthy through .NET health checks.</summary>
public sealed class HealthReporterTests : IAsyncDisposable
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    private readonly ManualTime _time = new();
    private readonly RecordingDriver _driver = new();
    private readonly SemaphoreSlim _checked = new(0);
    private ServiceProvider? _provider;
    private Func<CancellationToken, Task<HealthCheckResult>> _check = _ => Task.FromResult(HealthCheckResult.Healthy());

    private HealthReporter Reporter => _provider!.GetServices<IHostedService>().OfType<HealthReporter>().Single();

    [Fact]
    public async Task Failing_longer_than_the_grace_period_is_reported_and_so_is_the_recovery()
    {
        await StartAsync(builder => builder.UseHealthChecks());
        _check = _ => Task.FromResult(HealthCheckResult.Unhealthy("queue is full"));

        // The first unhealthy result arrives after 2 s and starts the grace period of 10 s.
        for (var i = 0; i < 5; i++)
        {
            await TickAsync();
            Assert.False(_driver.HasCalls);
        }

        await TickAsync();
        Assert.Equal("unhealthy: ready: queue is full", await _driver.NextAsync());

        await TickAsync();
        Assert.False(_driver.HasCalls);
        _check = _ => Task.FromResult(HealthCheckResult.Degraded("slow"));
        await TickAsync();
        Assert.Equal("healthy", await _driver.NextAsync());
    }

    [Fact]
    public async Task A_new_process_is_ineligible_without_a_warning_until_its_checks_pass()
    {
        using var logs = new LogRecorder();
        _check = _ => Task.FromResult(HealthCheckResult.Unhealthy("the cache is cold"));
        await StartAsync(builder => builder.UseHealthChecks().Services.AddSingleton<ILoggerProvider>(logs), firstCheckPasses: false);
        await logs.WaitForAsync(1305, "ready: the cache is cold");
        Assert.False(_driver.HasCalls);

        _check = _ => Task.FromResult(HealthCheckResult.Healthy());
        _time.Advance(Interval);

        Assert.Equal("healthy", await _driver.NextAsync());
        Assert.Empty(logs.Of(1300));
        _check = _ => Task.FromResult(HealthCheckResult.Unhealthy("queue is full"));
        _time.Advance(Interval);
        await logs.WaitForAsync(1300, "queue is full");
    }

    [Fact]
    public async Task A_new_process_waits_one_policy_timeout_for_a_vacancy_that_opens_during_another()
    {
        using var logs = new LogRecorder();
        await StartColdAsync(logs);
        await ShowHandoversAsync(["orders"], expectedWaitSeconds: 5);
        await TickAsync();
        await ShowHandoversAsync(["orders", "billing"], expectedWaitSeconds: 3);
        await TickAsync();
        await ShowHandoversAsync(["billing"], expectedWaitSeconds: 3);
        await TickAsync();
        Assert.False(_driver.HasCalls);

        _time.Advance(TimeSpan.FromSeconds(1));

        Assert.Equal("healthy", await _driver.NextAsync());
        await logs.WaitForAsync(1306, "billing");
    }

    [Theory]
    [InlineData(8, 6)]
    [InlineData(0, 30)]
    public async Task The_wait_for_a_policy_extends_the_first_grace_period(int handoverAtSeconds, int policyTimeoutSeconds)
    {
        using var logs = new LogRecorder();
        await StartColdAsync(logs, policyTimeoutSeconds);
        await TickForAsync(handoverAtSeconds);
        await ShowHandoversAsync(["orders"], policyTimeoutSeconds);

        await TickForAsync(policyTimeoutSeconds);

        Assert.Equal("healthy", await _driver.NextAsync());
        await TickForAsync(10 - handoverAtSeconds);
        Assert.Equal("unhealthy: ready: cold", await _driver.NextAsync());
        await logs.WaitForAsync(1301, $"for {10 + policyTimeoutSeconds}.0 s");
    }

    [Fact]
    public async Task The_wait_for_a_policy_does_not_extend_a_later_grace_period()
    {
        using var logs = new LogRecorder();
        await StartColdAsync(logs);
        await ShowHandoversAsync(["orders"], expectedWaitSeconds: 5);
        await TickForAsync(6);
        Assert.Equal("healthy", await _driver.NextAsync());
        _check = _ => Task.FromResult(HealthCheckResult.Healthy());
        await TickAsync();
        await logs.WaitForAsync(1302);

        _check = _ => Task.FromResult(HealthCheckResult.Unhealthy("queue is full"));
        await TickForAsync(12);

        Assert.Equal("unhealthy: ready: queue is full", await _driver.NextAsync());
    }

    [Fact]
    public async Task A_new_process_stays_ineligible_if_the_policy_promotes_another_member()
    {
        using var logs = new LogRecorder();
        await StartColdAsync(logs);
        await TickForAsync(8);
        await ShowHandoversAsync(["orders"], expectedWaitSeconds: 5);
        await TickForAsync(4);
        Assert.False(_driver.HasCalls);

        ShowHandovers([]);

        Assert.StartsWith("unhealthy", await NextWhileTimePassesAsync(), StringComparison.Ordinal);
        Assert.Empty(logs.Of(1306));
    }

    [Fact]
    public async Task A_short_failure_is_not_reported()
    {
        await StartAsync(builder => builder.UseHealthChecks());
        for (var i = 0; i < 4; i++)
        {
            _check = _ => Task.FromResult(HealthCheckResult.Unhealthy());
            await TickAsync();
            await TickAsync();
            _check = _ => Task.FromResult(HealthCheckResult.Healthy());
            await TickAsync();
        }

        Assert.False(_driver.HasCalls);
    }

    [Fact]
    public async Task A_check_that_throws_is_unhealthy()
    {
        await StartAsync(builder => builder.UseHealthChecks());
        _check = _ => throw new InvalidOperationException("broken check");
        for (var i = 0; i < 6; i++)
        {
            await TickAsync();
        }

        Assert.Equal("unhealthy: ready: broken check", await _driver.NextAsync());
    }

    [Fact]
    public async Task A_logger_that_throws_does_not_change_the_result_of_a_check()
    {
        using var logs = new LogRecorder();
        logs.Logged += _ => throw new IOException("the event log is full");
        await StartAsync(builder => builder.UseHealthChecks().Services.AddSingleton<ILoggerProvider>(logs));
        var runner = _provider!.GetRequiredService<HealthCheckRunner>();

        _check = _ => Task.FromResult(HealthCheckResult.Degraded("logged as a warning"));
        var degraded = await runner.RunAsync(_ => true, TestContext.Current.CancellationToken);
        _check = _ => throw new InvalidOperationException("broken check");
        var broken = await runner.RunAsync(_ => true, TestContext.Current.CancellationToken);

        Assert.NotEmpty(logs.Entries);
        Assert.Equal(HealthStatus.Degraded, degraded.Status);
        Assert.Equal((HealthStatus.Unhealthy, "broken check"), (broken.Status, broken.Entries["ready"].Description));
    }

    [Fact]
    public async Task Checks_that_never_complete_are_unhealthy()
    {
        var called = new SemaphoreSlim(0);
        _check = _ =>
        {
            called.Release();
            return new TaskCompletionSource<HealthCheckResult>().Task;
        };
        await StartAsync(builder => builder.UseHealthChecks(), firstCheckPasses: false);
        await called.WaitAsync(TestContext.Current.CancellationToken).SoonAsync();

        await _time.PassAsync(TimeSpan.FromSeconds(10));

        Assert.Equal("unhealthy: the health checks did not answer within 10 s", await _driver.NextAsync());
        await _time.PassAsync(TimeSpan.FromSeconds(10));
        Assert.Equal(0, called.CurrentCount);
        await Reporter.StopAsync(TestContext.Current.CancellationToken).SoonAsync();
    }

    [Fact]
    public async Task A_check_that_hangs_until_it_is_cancelled_runs_again()
    {
        var calls = 0;
        _check = async cancellation =>
        {
            await Task.Delay(Interlocked.Increment(ref calls) == 1 ? Timeout.InfiniteTimeSpan : TimeSpan.Zero, _time, cancellation);
            return HealthCheckResult.Healthy();
        };
        await StartAsync(builder => builder.UseHealthChecks(), firstCheckPasses: false);
        await Eventually.TrueAsync(() => calls == 1);

        await _time.PassAsync(TimeSpan.FromSeconds(10));

        Assert.StartsWith("unhealthy", await _driver.NextAsync(), StringComparison.Ordinal);
        Assert.Equal("healthy", await NextWhileTimePassesAsync());
    }

    [Fact]
    public async Task A_check_whose_constructor_timed_out_runs_again()
    {
        var isDown = true;
        await StartAsync(
            builder => builder.UseHealthChecks("database").Services.AddHealthChecks().Add(new HealthCheckRegistration(
                "database", _ => Volatile.Read(ref isDown) ? throw new TimeoutException() : new HealthyCheck(), null, ["database"])),
            firstCheckPasses: false);

        Assert.StartsWith("unhealthy", await NextWhileTimePassesAsync(), StringComparison.Ordinal);
        Volatile.Write(ref isDown, false);

        Assert.Equal("healthy", await NextWhileTimePassesAsync());
    }

    [Fact]
    public async Task Only_checks_with_one_of_the_tags_count()
    {
        var counted = new SemaphoreSlim(0);
        _check = _ => throw new InvalidOperationException("its tag was not asked for");
        await StartAsync(
            builder =>
            {
                builder.UseHealthChecks("other").UseHealthChecks("live");
                builder.Services.AddHealthChecks().AddCheck("live", () =>
                {
                    counted.Release();
                    return HealthCheckResult.Healthy();
                }, ["live"]);
            },
            firstCheckPasses: false);

        for (var i = 0; i < 3; i++)
        {
            await counted.WaitAsync(TestContext.Current.CancellationToken).SoonAsync();
            _time.Advance(Interval);
        }

        Assert.Equal(0, _checked.CurrentCount);
        Assert.Single(_provider!.GetServices<IHostedService>(), service => service is HealthReporter);
    }

    [Theory]
    [InlineData("postgres", "'postgres' is the name of a check, not a tag.")]
    [InlineData("Postgres", "'postgres' is the name of a check, not a tag.")]
    [InlineData("Database", "Did you mean 'database'?")]
    [InlineData("DB", "Did you mean 'db'?")]
    [InlineData("databse", "Did you mean 'database'?")]
    [InlineData("leader", "Failover's own checks do not count.")]
    [InlineData("queue", "Add the tag")]
    [InlineData(null, "Add the tag")]
    public async Task A_tag_that_selects_no_check_is_logged_at_startup_with_its_near_miss(string? tag, string hint)
    {
        using var logs = new LogRecorder();

        await StartAsync(builder => builder.UseHealthChecks("ready", tag!).Services.AddSingleton<ILoggerProvider>(logs).AddHealthChecks()
            .AddCheck<HealthyCheck>("postgres", tags: ["database", "db"])
            .AddCheck<HealthyCheck>("failover-leader-orders", tags: ["failover", "leader"]));

        var warning = Assert.Single(logs.Of(1304));
        Assert.StartsWith($"UseHealthChecks: the tag '{tag ?? "(null)"}' selects no health check", warning, StringComparison.Ordinal);
        Assert.Contains(hint, warning, StringComparison.Ordinal);
    }

    public async ValueTask DisposeAsync()
    {
        if (_provider is not null)
        {
            await _provider.DisposeAsync();
        }

        _checked.Dispose();
    }

    private async Task StartAsync(Action<IFailoverBuilder> build, bool firstCheckPasses = true)
    {
        var services = new ServiceCollection();
        services.AddLogging();
        services.AddKeyedSingleton<TimeProvider>(FailoverClock.Key, _time);
        services.AddHealthChecks().AddAsyncCheck(
            "ready",
            async cancellation =>
            {
                try
                {
                    return await _check(cancellation);
                }
                finally
                {
                    _checked.Release();
                }
            },
            ["ready"]);
        build(services.AddFailover());
        services.AddSingleton<IMemberDriver>(_driver);
        _provider = services.BuildServiceProvider();
        await Reporter.StartAsync(TestContext.Current.CancellationToken);
        Assert.Equal("unhealthy: its health checks have not passed yet", await _driver.NextAsync());
        if (firstCheckPasses)
        {
            Assert.Equal("healthy", await _driver.NextAsync());
            await _checked.WaitAsync(TestContext.Current.CancellationToken).SoonAsync();
        }
    }

    private async Task StartColdAsync(LogRecorder logs, int policyTimeoutSeconds = 5)
    {
        _check = _ => Task.FromResult(HealthCheckResult.Unhealthy("cold"));
        await StartAsync(
            builder => builder.UseHealthChecks().Services
                .AddSingleton<ILoggerProvider>(logs)
                .Configure<FailoverOptions>(options => options.PolicyTimeout = TimeSpan.FromSeconds(policyTimeoutSeconds)),
            firstCheckPasses: false);
        await _checked.WaitAsync(TestContext.Current.CancellationToken).SoonAsync();
        await logs.WaitForAsync(1305);
    }

    /// <summary>Returns once the reporter has seen the handovers, which its timer shows.</summary>
    private async Task ShowHandoversAsync(string[] elections, int expectedWaitSeconds)
    {
        ShowHandovers(elections);
        await _time.WaitForTimerAsync(TimeSpan.FromSeconds(expectedWaitSeconds));
    }

    /// <summary>Publishes a state in which these elections are vacant under a custom policy, although a standby is eligible.</summary>
    private void ShowHandovers(string[] elections)
    {
        var self = _provider!.GetRequiredService<DriverSettings>().Session;
        SessionState[] sessions =
        [
            new() { Id = new SessionId(self.Member, 1), Process = self.Process, Unfit = "cold" },
            new() { Id = new SessionId("standby", 1), Process = Guid.Empty },
        ];
        var state = ClusterState.Initial;
        var vacancy = new ElectionState { Name = "", Policy = new("custom"), Term = 1, Cause = VacancyCause.HandedOver };
        foreach (var session in sessions)
        {
            var member = session.Id.Member;
            state = state with { Members = state.Members.Add(member, new MemberState { Name = member, Session = session }) };
            vacancy = vacancy with { Candidates = vacancy.Candidates.Add(member, new Candidate(member, Priority: 0, session.Process)) };
        }

        var feed = _provider!.GetRequiredService<ClusterFeed>();
        feed.State = state with { Elections = ElectionTable.Of(elections.Select(name => vacancy with { Name = name })) };
        feed.Signal();
    }

    private async Task TickForAsync(int seconds)
    {
        for (var passed = TimeSpan.Zero; passed < TimeSpan.FromSeconds(seconds); passed += Interval)
        {
            await TickAsync();
        }
    }

    /// <summary>Lets one interval pass, and waits for the check that follows.</summary>
    private async Task TickAsync()
    {
        _time.Advance(Interval);
        await _checked.WaitAsync(TestContext.Current.CancellationToken).SoonAsync();
    }

    private async Task<string> NextWhileTimePassesAsync()
    {
        var next = _driver.NextAsync();
        await _time.DoneAsync(next, Interval);
        return await next;
    }

    private sealed class HealthyCheck : IHealthCheck
    {
        public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default) =>
            Task.FromResult(HealthCheckResult.Healthy());
    }
}
