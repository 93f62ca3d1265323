using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Failover.Tests.Hosting;

/// <summary><c>IHost.StopAsync</c>, which a test's factory calls, cancels <c>ApplicationStopping</c> first, as a signal does.</summary>
public sealed class HostStopTests
{
    /// <summary>Gives a wrong order time to show.</summary>
    private static readonly TimeSpan Delay = TimeSpan.FromMilliseconds(200);

    private readonly ServiceScript _script = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_BackgroundService_that_joins_a_key_during_the_handover_does_not_fail_the_stop()
    {
        var handover = new TaskCompletionSource();
        using var host = Build(failover => failover.AddElectionGroup("index")
            .Services.AddHostedService(services => new Joiner(services.GetRequiredService<IElectionGroups>(), handover.Task)));
        var joiner = host.Services.GetServices<IHostedService>().OfType<Joiner>().Single();
        _script.Body = async (_, lost) =>
        {
            await lost.CancelledAsync();
            handover.SetResult();
            await joiner.ExecuteTask!.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await Task.Delay(Delay, TimeProvider.System, CancellationToken.None);
        };
        await LeadAsync(host);

        await host.StopAsync(Token).SoonAsync();

        Assert.True(joiner.ExecuteTask!.IsCanceled);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_blocked_ApplicationStopping_callback_does_not_delay_the_handover(bool isSignal)
    {
        using var host = Build();
        var leadership = await LeadAsync(host);
        var mayReturn = new TaskCompletionSource();
        LifetimeOf(host).ApplicationStopping.Register(() => mayReturn.Task.Wait(Token));
        var main = host.WaitForShutdownAsync(Token);

        // The console lifetime calls StopApplication on SIGTERM.
        var stop = isSignal ? Task.Run(LifetimeOf(host).StopApplication, Token) : Task.Run(() => host.StopAsync(Token), Token);

        await Eventually.TrueAsync(() => !leadership.IsHeld);
        Assert.False(stop.IsCompleted);
        mayReturn.SetResult();
        await Task.WhenAll(main, stop).SoonAsync();
    }

    [Fact]
    public async Task Main_stops_no_other_service_before_the_leader_service_and_the_handlers_have_finished()
    {
        var order = new List<string>();
        _script.Body = async (_, lost) =>
        {
            await lost.CancelledAsync();
            await NoteLateAsync("leader service");
        };
        using var host = Build(failover => failover.AddLeadershipHandler<Handler>("orders").Services
            .AddSingleton<Func<Task>>(() => NoteLateAsync("handler", 3 * Delay))
            .AddHostedService(_ => new Database(() => Note("database"))));
        await LeadAsync(host);

        await Task.WhenAll(host.WaitForShutdownAsync(Token), host.StopAsync(Token)).SoonAsync();

        Assert.Equal(["handler", "leader service"], order.TakeWhile(name => name != "database").Order());

        async Task NoteLateAsync(string name, TimeSpan? delay = null)
        {
            await Task.Delay(delay ?? Delay, TimeProvider.System, CancellationToken.None);
            Note(name);
        }

        void Note(string name)
        {
            lock (order)
            {
                order.Add(name);
            }
        }
    }

    [Fact]
    public async Task A_handler_may_stop_a_host_that_is_already_stopping()
    {
        var hasReturned = false;
        using var host = Build(failover => failover.AddLeadershipHandler<Handler>("orders").Services
            .AddSingleton<Func<Task>>(services => async () =>
            {
                await services.GetRequiredService<IHost>().StopAsync(Token);
                hasReturned = true;
            }));
        await LeadAsync(host);

        await host.StopAsync(Token).SoonAsync();

        Assert.True(hasReturned);
    }

    [Fact]
    public async Task A_disposal_runs_no_ApplicationStopping_callback()
    {
        var host = Build();
        var leadership = await LeadAsync(host);
        var stopping = LifetimeOf(host).ApplicationStopping;

        await ((IAsyncDisposable)host).DisposeAsync();

        Assert.False(leadership.IsHeld);
        Assert.False(stopping.IsCancellationRequested);
    }

    private static IHostApplicationLifetime LifetimeOf(IHost host) => host.Services.GetRequiredService<IHostApplicationLifetime>();

    private async Task<Leadership> LeadAsync(IHost host)
    {
        await host.StartAsync(Token);
        await _script.NextAsync();
        return await host.Services.GetRequiredKeyedService<ILeaderElection>("orders").WaitForLeadershipAsync(Token).SoonAsync();
    }

    private IHost Build(Action<IFailoverBuilder>? configure = null)
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        var failover = builder.Services.AddFailover(TolerantTimings.Apply).AddElection("orders").AddLeaderService<ScriptedService>("orders");
        configure?.Invoke(failover);
        builder.Services.UseClusterOfOne().AddSingleton(_script);
        return builder.Build();
    }

    private sealed class Joiner(IElectionGroups groups, Task handover) : BackgroundService
    {
        protected override async Task ExecuteAsync(CancellationToken stoppingToken)
        {
            await handover;
            await groups.JoinAsync("index", "products", stoppingToken);
        }
    }

    private sealed class Handler(Func<Task> onRevoked) : ILeadershipHandler
    {
        public Task OnRevokedAsync(Leadership leadership, CancellationToken cancellationToken) => onRevoked();
    }

    private sealed class Database(Action onStop) : IHostedService
    {
        public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken)
        {
            onStop();
            return Task.CompletedTask;
        }
    }
}
