using System.Threading.Channels;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Failover.IntegrationTests.Clusters;

/// <summary>The lifecycle of hosts without Failover settings, as applications and their tests build them.</summary>
public sealed class HostTests : IDisposable
{
    private readonly string _application = $"failover-host-tests-{Guid.NewGuid():N}";
    private readonly LogRecorder _logs = new();
    private readonly Runs _runs = new();

    private string DefaultDirectory => Path.Combine(
        Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData, Environment.SpecialFolderOption.DoNotVerify), "Failover", _application);

    public void Dispose()
    {
        if (Directory.Exists(DefaultDirectory))
        {
            Directory.Delete(DefaultDirectory, recursive: true);
        }
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_host_that_is_disposed_without_a_stop_gives_up_leadership_and_the_next_one_starts(bool isAsync)
    {
        for (var term = 1; term <= 2; term++)
        {
            var host = Build();
            await host.StartAsync(TestContext.Current.CancellationToken);
            var leadership = await LeadAsync(host);
            await _runs.StartedAsync();
            Assert.Equal(term, leadership.Term);
            _logs.Clear();

            if (isAsync)
            {
                await ((IAsyncDisposable)host).DisposeAsync();
            }
            else
            {
                host.Dispose();
            }

            Assert.False(leadership.IsHeld);
            Assert.Equal(0, _runs.Count);
            Assert.Empty(_logs.Warnings);
        }
    }

    [Fact]
    public async Task Two_hosts_without_settings_run_side_by_side_in_one_process()
    {
        using var one = Build();
        using var other = Build();
        await one.StartAsync(TestContext.Current.CancellationToken);
        await other.StartAsync(TestContext.Current.CancellationToken);

        Assert.True((await LeadAsync(one)).IsHeld);
        Assert.True((await LeadAsync(other)).IsHeld);
        Assert.Contains(_logs.Warnings, line => line.Contains("already has a host without Failover settings", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_stopping_host_logs_no_warning()
    {
        using var host = Build(services => services.AddFailover().AddLeadershipHandler<Silent>("jobs"));
        await host.StartAsync(TestContext.Current.CancellationToken);
        await LeadAsync(host);
        _logs.Clear();

        await host.StopAsync(TestContext.Current.CancellationToken);

        Assert.Equal(0, _runs.Count);
        Assert.Empty(_logs.Warnings);
    }

    /// <summary>The README's program has one election with a progress timeout, one leader loop and no settings.</summary>
    [Fact]
    public async Task The_program_of_the_README_logs_three_events_when_it_starts_and_two_when_it_stops()
    {
        for (var term = 1; term <= 2; term++)
        {
            var builder = CreateBuilder();
            builder.Services.AddFailover()
                .AddElection("jobs", election => election.ProgressTimeout = TimeSpan.FromMinutes(1))
                .AddLeaderLoop<Round>("jobs", TimeSpan.FromSeconds(1));
            using var host = builder.Build();
            await host.StartAsync(TestContext.Current.CancellationToken);
            await _runs.StartedAsync();
            await _logs.WaitForAsync(1000, $"term {term}");
            Assert.Empty(_logs.Warnings);
            Assert.Equal([3000, 4000, 1000], TakeEvents());

            await host.StopAsync(TestContext.Current.CancellationToken);
            Assert.Empty(_logs.Warnings);

            // Different threads log these events, and the release must not wait for a logger.
            Assert.Equal([1001, 1400], TakeEvents().Order());
        }

        // Event 1407 depends on the platform that runs the test.
        int[] TakeEvents() =>
        [
            .. _logs.Collector.GetSnapshot(clear: true)
                .Where(record => record.Level > LogLevel.Debug && record.Category!.StartsWith("Failover.", StringComparison.Ordinal))
                .Select(record => record.Id.Id).Where(id => id != 1407),
        ];
    }

    [Fact]
    public async Task A_stop_counts_and_ends_the_leaderships_even_if_its_logger_blocks()
    {
        using var host = Build();
        await host.StartAsync(TestContext.Current.CancellationToken);
        var leadership = await LeadAsync(host);
        var hasEnded = false;

        _logs.When("to hand over first: 1.", () => hasEnded = leadership.Token.WaitHandle.WaitOne(TimeSpan.FromSeconds(20)));
        await host.StopAsync(TestContext.Current.CancellationToken);

        Assert.True(hasEnded);
    }

    [Fact]
    public async Task Two_concurrent_stops_both_wait_until_the_host_has_stopped()
    {
        var isEarly = false;
        using var hasReturned = new ManualResetEventSlim();

        // Gives the other call time to return too early.
        _logs.When("has stopped listening", () => isEarly = hasReturned.Wait(TimeSpan.FromMilliseconds(200)));
        using var host = Build();
        await host.StartAsync(TestContext.Current.CancellationToken);
        await LeadAsync(host);

        // As when a test stops an application whose Main waits for the shutdown and then also stops the host.
        var main = host.WaitForShutdownAsync(TestContext.Current.CancellationToken);
        var test = host.StopAsync(TestContext.Current.CancellationToken);
        await Task.WhenAny(main, test);
        hasReturned.Set();
        await Task.WhenAll(main, test);

        Assert.False(isEarly);
        Assert.Empty(_logs.Warnings);
    }

    [Fact]
    public async Task Two_concurrent_stops_do_not_stop_other_services_before_the_leader_service()
    {
        _runs.Ending = TimeSpan.FromMilliseconds(200);
        using var host = Build(services => services.AddHostedService<Database>());
        await host.StartAsync(TestContext.Current.CancellationToken);
        await _runs.StartedAsync();

        await Task.WhenAll(host.StopAsync(TestContext.Current.CancellationToken), host.StopAsync(TestContext.Current.CancellationToken));

        Assert.Equal(0, _runs.CountWhenDatabaseStopped);
        Assert.Empty(_logs.Warnings);
    }

    [Fact]
    public async Task A_leader_service_may_stop_a_host_that_is_already_stopping()
    {
        using var host = Build(services => services.AddFailover().AddLeaderService<Last>("jobs"));
        await host.StartAsync(TestContext.Current.CancellationToken);
        await LeadAsync(host);

        await host.StopAsync(TestContext.Current.CancellationToken);

        Assert.Empty(_logs.Warnings);
    }

    [Fact]
    public async Task The_default_directory_belongs_to_the_next_host_once_the_earlier_one_has_stopped()
    {
        var earlier = Build();
        await earlier.StartAsync(TestContext.Current.CancellationToken);
        await earlier.StopAsync(TestContext.Current.CancellationToken);
        using var next = Build();
        await next.StartAsync(TestContext.Current.CancellationToken);

        // Disposed late, as at the end of a using block.
        earlier.Dispose();
        using var third = Build();
        await third.StartAsync(TestContext.Current.CancellationToken);

        Assert.True((await LeadAsync(third)).IsHeld);
    }

    [Theory]
    [InlineData("listens on")]
    [InlineData("The log is open")]
    public async Task A_host_that_is_stopped_during_startup_shuts_down_cleanly(string moment)
    {
        var host = Build();
        var lifetime = host.Services.GetRequiredService<IHostApplicationLifetime>();
        _logs.When(moment, lifetime.StopApplication);

        await host.RunAsync(TestContext.Current.CancellationToken).SoonAsync();

        Assert.True(lifetime.ApplicationStopping.IsCancellationRequested);
        Assert.Empty(_logs.Warnings);
    }

    [Fact]
    public async Task Waiting_for_leadership_in_StartAsync_fails_with_advice()
    {
        using var host = Build(services => services.AddHostedService<Impatient>());

        var error = await Assert.ThrowsAsync<FailoverException>(
            () => host.StartAsync(TestContext.Current.CancellationToken).SoonAsync());

        Assert.Contains("AddLeaderService", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_position_reported_during_startup_is_known_once_the_member_has_joined()
    {
        using var host = Build(services => services.AddHostedService<Replica>());
        await host.StartAsync(TestContext.Current.CancellationToken);
        await LeadAsync(host);

        var operations = host.Services.GetRequiredService<IFailoverOperations>();
        await Eventually.TrueAsync("the reported position is not known", async () =>
            (await operations.ExplainAsync("jobs", TestContext.Current.CancellationToken))?.Candidates is [{ Position: Replica.Position }]);
    }

    [Fact]
    public async Task A_test_cluster_stops_without_warnings()
    {
        await using (var cluster = new TestCluster(
            3,
            failover =>
            {
                failover.Services.AddSingleton(_runs).AddLogging(logging => logging.AddProvider(_logs));
                failover.AddElection("jobs").AddLeaderService<Job>("jobs").AddLeadershipHandler<Silent>("jobs");
            },
            TolerantTimings.Apply))
        {
            await cluster.StartAsync();
            await cluster.WaitForLeaderAsync("jobs");
            await cluster.WaitForCandidatesAsync("jobs");
            _logs.Clear();
        }

        // Event ids from 4000 on may report a busy machine.
        Assert.DoesNotContain(_logs.Warnings, line => !line.StartsWith('4'));
    }

    private static Task<Leadership> LeadAsync(IHost host) => host.Services.GetRequiredService<ILeaderElection>()
        .WaitForLeadershipAsync(TestContext.Current.CancellationToken).SoonAsync();

    private IHost Build(Action<IServiceCollection>? configure = null)
    {
        var builder = CreateBuilder();
        builder.Services.AddFailover().AddElection("jobs").AddLeaderService<Job>("jobs");
        configure?.Invoke(builder.Services);
        return builder.Build();
    }

    private HostApplicationBuilder CreateBuilder()
    {
        var builder = Host.CreateApplicationBuilder(
            new HostApplicationBuilderSettings { ApplicationName = _application, EnvironmentName = Environments.Development });
        builder.Logging.ClearProviders().SetMinimumLevel(LogLevel.Debug).AddProvider(_logs);
        builder.Services.AddSingleton(_runs);
        return builder;
    }

    /// <summary>How many leader services run.</summary>
    private sealed class Runs
    {
        private readonly Channel<bool> _started = Channel.CreateUnbounded<bool>();
        private int _count;

        public int Count => Volatile.Read(ref _count);

        /// <summary>How long a leader service needs to end.</summary>
        public TimeSpan Ending { get; set; }

        public int? CountWhenDatabaseStopped { get; set; }

        public Task<bool> StartedAsync() => _started.Reader.ReadAsync(TestContext.Current.CancellationToken).AsTask()
            .SoonAsync();

        public void Begin()
        {
            Interlocked.Increment(ref _count);
            _started.Writer.TryWrite(true);
        }

        public void End() => Interlocked.Decrement(ref _count);
    }

    private sealed class Job(Runs runs) : LeaderService
    {
        protected internal override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
        {
            runs.Begin();
            await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await Task.Delay(runs.Ending, TimeProvider.System, CancellationToken.None);
            runs.End();
        }
    }

    private sealed class Round(Runs runs) : ILeaderRound
    {
        public Task RunAsync(Leadership leadership, CancellationToken lost)
        {
            runs.Begin();
            runs.End();
            return Task.CompletedTask;
        }
    }

    private sealed class Last(IHost host) : LeaderService
    {
        protected internal override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
        {
            await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await host.StopAsync(CancellationToken.None);
        }
    }

    private sealed class Database(Runs runs) : IHostedService
    {
        public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken)
        {
            runs.CountWhenDatabaseStopped ??= runs.Count;
            return Task.CompletedTask;
        }
    }

    private sealed class Silent : ILeadershipHandler;

    private sealed class Impatient(ILeaderElection election) : IHostedService
    {
        public async Task StartAsync(CancellationToken cancellationToken) => await election.WaitForLeadershipAsync(cancellationToken);

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }

    private sealed class Replica(ILeaderElection election) : BackgroundService
    {
        public const long Position = 1_000;

        public override Task StartAsync(CancellationToken cancellationToken)
        {
            election.ReportPosition(Position);
            return base.StartAsync(cancellationToken);
        }

        protected override Task ExecuteAsync(CancellationToken stoppingToken) => Task.CompletedTask;
    }
}
