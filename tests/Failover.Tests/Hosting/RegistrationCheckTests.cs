using Failover.Audit;
using Failover.Hosting;
using Failover.Leaderships;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Failover.Tests.Hosting;

/// <summary>The checks that run at startup, when all registrations of the application are known.</summary>
public sealed class RegistrationCheckTests : IDisposable
{
    private readonly LogRecorder _logs = new();

    public static TheoryData<string, Action<IServiceCollection>> OtherRegistrations { get; } = new()
    {
        { nameof(Mailer), services => services.AddHostedService<Mailer>() },
        { nameof(Mailer), services => services.AddSingleton<Mailer>().AddHostedService(provider => provider.GetRequiredService<Mailer>()) },
        { nameof(Mailer), services => services.AddSingleton<IHostedService>(_ => new Mailer()) },
        { nameof(Mailer), services => services.AddSingleton<IHostedService>(new Mailer()) },
        { nameof(Mailer), services => services.AddTransient<IHostedService, Mailer>() },
        { nameof(FastMailer), services => services.AddHostedService<FastMailer>() },
    };

    public static TheoryData<string, Action<IServiceCollection>> Singletons { get; } = new()
    {
        { "AddSingleton<Mailer>()", services => services.AddSingleton<Mailer>() },
        { "AddSingleton<Mailer>(instance)", services => services.AddSingleton(new Mailer()) },
        { "AddSingleton<Mailer>(factory)", services => services.AddSingleton(_ => new Mailer()) },
        { "AddSingleton<Mailer, FastMailer>()", services => services.AddSingleton<Mailer, FastMailer>() },
        { "AddSingleton<Sweeper>()", services => services.AddSingleton<Sweeper>() },
        { "AddSingleton<ScriptedRound>()", services => services.AddSingleton<ScriptedRound>() },
    };

    public void Dispose() => _logs.Dispose();

    [Theory]
    [MemberData(nameof(OtherRegistrations), DisableDiscoveryEnumeration = true)]
    public async Task A_leader_service_that_would_also_run_on_every_member_is_rejected_however_it_is_registered(
        string type, Action<IServiceCollection> register)
    {
        using var before = Build(services =>
        {
            register(services);
            Add(services);
        });
        using var after = Build(services =>
        {
            Add(services);
            register(services);
        });

        foreach (var host in new[] { before, after })
        {
            var error = await Assert.ThrowsAsync<FailoverException>(() => host.StartAsync(TestContext.Current.CancellationToken));
            Assert.StartsWith("AddLeaderHostedService<Mailer>(\"mail\") runs Mailer on the leader only, but ", error.Message, StringComparison.Ordinal);
            Assert.Contains($"AddHostedService<{type}>() was also called", error.Message, StringComparison.Ordinal);
            Assert.Contains($"remove the IHostedService descriptor of {type} ", error.Message, StringComparison.Ordinal);
        }

        // The only registration that is rejected immediately.
        static void Add(IServiceCollection services)
        {
            var isFirst = !services.Any(service => service.ImplementationType == typeof(Mailer) && service.ServiceType == typeof(IHostedService));
            var failover = services.AddFailover().AddElection("mail");
            if (isFirst)
            {
                failover.AddLeaderHostedService<Mailer>("mail");
            }
            else
            {
                Assert.Throws<ArgumentException>(() => failover.AddLeaderHostedService<Mailer>("mail"));
                failover.AddLeaderService<HostedLeaderService<Mailer>>("mail");
            }
        }
    }

    [Theory]
    [MemberData(nameof(Singletons), DisableDiscoveryEnumeration = true)]
    public void Leader_work_that_is_also_a_singleton_causes_one_warning_in_either_order(string call, Action<IServiceCollection> register)
    {
        foreach (var configure in new[] { register + AddLeaderWork, AddLeaderWork + register })
        {
            using var host = Build(configure);
            _logs.Clear();

            host.Services.GetRequiredService<RegistrationCheck>().Run();

            var warning = Assert.Single(_logs.Warnings);
            Assert.StartsWith("1455 AddLeader", warning, StringComparison.Ordinal);
            Assert.Contains($"is also registered as a singleton, by {call},", warning, StringComparison.Ordinal);
            Assert.Contains("Remove that registration or make it scoped", warning, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void A_singleton_that_the_leader_does_not_resolve_causes_no_warning()
    {
        using var host = Build(services => AddLeaderWork(services
            .AddKeyedSingleton<Mailer>("other").AddSingleton<Sweeper>().AddScoped<Sweeper>().AddTransient<ScriptedRound>()));

        host.Services.GetRequiredService<RegistrationCheck>().Run();

        Assert.Empty(_logs.Warnings);
    }

    [Fact]
    public void A_round_that_only_the_container_knows_is_logged()
    {
        using var host = Build(services => services.AddScoped<ScriptedRound>().AddFailover().AddElection("mail"));

        host.Services.GetRequiredService<RegistrationCheck>().Run();

        Assert.Equal(
            ["1430 ScriptedRound is registered as an ordinary service, so Failover never calls it. Register it with AddLeaderLoop."],
            _logs.Warnings);
    }

    [Fact]
    public async Task Other_hosted_services_do_not_matter()
    {
        using var host = Build(services => services
            .AddHostedService<Other>()
            .AddFailover(options => options.Witness = false).AddElection("mail").AddLeaderHostedService<Mailer>("mail"));

        host.Services.GetRequiredService<RegistrationCheck>().Run();

        Assert.Empty(_logs.TakeIds());
    }

    [Fact]
    public async Task A_leader_service_that_cannot_be_created_is_reported_at_startup()
    {
        using var host = Build(services => services
            .AddSingleton<Catalogue>()
            .AddFailover()
            .AddElection("mail")
            .AddLeaderService<Importer>("mail")
            .AddLeaderHostedService<Mailer>("mail"));

        host.Services.GetRequiredService<RegistrationCheck>().Run();

        Assert.Equal(
            (LogLevel.Error, "AddLeaderService<Importer>(\"mail\"): Importer will fail whenever this member leads, because no service of type " +
                "IShelf is registered. Register one."),
            await _logs.NextAsync(1211));
        Assert.Empty(_logs.TakeIds());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_leader_service_that_belongs_to_no_election_is_logged(bool isAdded)
    {
        using var host = Build(services =>
        {
            var failover = services.AddScoped<Sweeper>().AddFailover().AddElection("mail");
            _ = isAdded ? failover.AddLeaderService<Sweeper>("mail") : failover;
        });

        host.Services.GetRequiredService<RegistrationCheck>().Run();

        Assert.Equal(isAdded ? [] : [1411], _logs.TakeIds());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_handler_or_an_audit_sink_that_only_the_container_knows_is_logged(bool isAdded)
    {
        using var host = Build(services =>
        {
            services.AddSingleton<ILeadershipHandler, Recorder>().AddSingleton<IAuditSink, Recorder>();
            var failover = services.AddFailover().AddElection("mail");
            _ = isAdded ? failover.AddLeadershipHandler<Recorder>("mail").AddAuditSink<Recorder>() : failover;
        });

        host.Services.GetRequiredService<RegistrationCheck>().Run();

        const string Warning = "1430 Recorder is registered as an ordinary service, so Failover never calls it. Register it with";
        Assert.Equal(isAdded ? [] : [$"{Warning} AddLeadershipHandler.", $"{Warning} AddAuditSink."], _logs.Warnings);
    }

    [Fact]
    public async Task The_elections_that_a_member_only_observes_are_logged()
    {
        using var host = Build(services =>
            services.AddFailover().AddElection("mail", election => election.Candidate = false).AddElection("jobs"));

        host.Services.GetRequiredService<RegistrationCheck>().Run();

        Assert.Equal(
            (LogLevel.Information, "This member will not lead mail, because the Candidate setting is false."), await _logs.NextAsync(1410));
    }

    private static void AddLeaderWork(IServiceCollection services)
    {
        foreach (var election in new[] { "mail", "jobs" })
        {
            services.AddSingleton<ServiceScript>().AddFailover().AddElection(election)
                .AddLeaderHostedService<Mailer>(election)
                .AddLeaderService<Sweeper>(election)
                .AddLeaderLoop<ScriptedRound>(election, TimeSpan.FromSeconds(1));
        }
    }

    private IHost Build(Action<IServiceCollection> configure)
    {
        var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings { EnvironmentName = "Production" });
        builder.Services.AddSingleton<ILoggerProvider>(_logs);
        builder.Logging.AddFilter("Microsoft", LogLevel.None);
        configure(builder.Services);
        builder.Services.UseClusterOfOne();
        return builder.Build();
    }

    private class Mailer : BackgroundService
    {
        protected override Task ExecuteAsync(CancellationToken stoppingToken) => Task.CompletedTask;
    }

    private sealed class Sweeper : LeaderService
    {
        protected internal override Task ExecuteAsync(Leadership leadership, CancellationToken lost) => Task.CompletedTask;
    }

    private sealed class Recorder : ILeadershipHandler, IAuditSink
    {
        public ValueTask<long> ReadLastNumberAsync(CancellationToken cancellationToken) => ValueTask.FromResult(0L);

        public ValueTask WriteAsync(IReadOnlyList<AuditRecord> records, CancellationToken cancellationToken) => ValueTask.CompletedTask;
    }

    private sealed class FastMailer : Mailer;

    private sealed class Other : BackgroundService
    {
        protected override Task ExecuteAsync(CancellationToken stoppingToken) => Task.CompletedTask;
    }

    private sealed class Importer(ILogger<Importer> logger, IServiceProvider provider, IEnumerable<Catalogue> all, Catalogue catalogue, int size = 1)
        : LeaderService
    {
        protected internal override Task ExecuteAsync(Leadership leadership, CancellationToken lost) =>
            Task.FromResult((logger, provider, all, catalogue, size));
    }

    private sealed class Catalogue(Catalogue.IShelf shelf)
    {
        internal interface IShelf;

        public IShelf Shelf { get; } = shelf;
    }
}
