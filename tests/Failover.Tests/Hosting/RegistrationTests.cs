using Failover.Configuration;
using Failover.Hosting;
using Failover.Leases;
using Failover.Tests.Configuration;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace Failover.Tests.Hosting;

/// <summary>AddFailover and its builder.</summary>
public sealed class RegistrationTests
{
    [Fact]
    public async Task Elections_are_found_by_name_and_by_key()
    {
        await using var provider = Provide(services => services.AddFailover().AddElection("orders").AddElection("billing"));
        var factory = provider.GetRequiredService<ILeaderElectionFactory>();

        Assert.Equal(["billing", "orders"], factory.Names.Order());
        Assert.Same(factory.Get("orders"), provider.GetRequiredKeyedService<ILeaderElection>("orders"));
        Assert.NotSame(factory.Get("orders"), factory.Get("billing"));
    }

    [Fact]
    public async Task An_unknown_election_is_rejected_with_the_known_ones()
    {
        await using var provider = Provide(services => services.AddFailover().AddElection("orders"));
        const string message =
            "No election 'oders' is registered. Registered elections: orders. If another program does the work, call " +
            "AddElection(\"oders\", e => e.Candidate = false). If this one does, call AddElection(\"oders\").";

        var error = Assert.Throws<ArgumentException>(() => provider.GetRequiredService<ILeaderElectionFactory>().Get("oders"));
        Assert.StartsWith(message, error.Message, StringComparison.Ordinal);
        error = Assert.Throws<ArgumentException>(() => provider.GetRequiredKeyedService<ILeaderElection>("oders"));
        Assert.StartsWith(message, error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Without_a_name_the_one_election_is_found()
    {
        await using var provider = Provide(services => services.AddFailover().AddElection("orders"));

        Assert.Same(provider.GetRequiredKeyedService<ILeaderElection>("orders"), provider.GetRequiredService<ILeaderElection>());
    }

    [Fact]
    public async Task Without_a_name_several_elections_are_listed()
    {
        await using var provider = Provide(services => services.AddFailover().AddElection("orders").AddElection("billing"));

        var error = Assert.Throws<InvalidOperationException>(() => provider.GetRequiredService<ILeaderElection>());

        Assert.Equal(
            "Cannot resolve ILeaderElection without a name because several elections are registered: billing, orders. " +
            "Pass the name of the one that you need to [FromKeyedServices], GetRequiredKeyedService or ILeaderElectionFactory.Get.",
            error.Message);
    }

    [Fact]
    public async Task Without_any_election_the_error_explains_how_to_add_one()
    {
        await using var provider = Provide(services => services.AddFailover());

        var error = Assert.Throws<InvalidOperationException>(() => provider.GetRequiredService<ILeaderElection>());

        Assert.Contains("AddElection(\"name\", e => e.Candidate = false)", error.Message, StringComparison.Ordinal);
        Assert.Contains("AddElection(\"name\")", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_election_registered_by_the_application_stays_the_default()
    {
        var own = new CustomElection();
        await using var provider = Provide(services => services.AddSingleton<ILeaderElection>(own).AddFailover().AddElection("orders"));

        Assert.Same(own, provider.GetRequiredService<ILeaderElection>());
    }

    [Fact]
    public async Task A_host_that_only_calls_StartAsync_is_rejected()
    {
        await using var provider = Provide(services => services.AddFailover().AddElection("orders"));
        var member = Assert.Single(provider.GetServices<IHostedService>().OfType<FailoverHostedService>());

        var error = await Assert.ThrowsAsync<FailoverException>(() => member.StartAsync(TestContext.Current.CancellationToken));

        Assert.Contains("legacy WebHost", error.Message, StringComparison.Ordinal);
        Assert.Contains("WebApplication.CreateBuilder", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_order_of_the_calls_does_not_matter()
    {
        await using var harness = Harness.Create(builder => builder
            .AddLeaderService<ScriptedService>("late")
            .AddLeadershipHandler<RecordingHandler>("late")
            .AddElection("late"));

        harness.Registry.Observers.Single(observer => observer.Key == "late").Value.OnLeadershipBegan(1, harness.Grant());

        Assert.Equal("create", await harness.Script.NextAsync());
        Assert.Equal("elected 1", await harness.Handler.NextAsync());
    }

    [Fact]
    public async Task Configuration_overrides_the_code_of_AddElection_in_any_order()
    {
        await using var provider = Provide(services =>
        {
            services.AddFailover(OptionsTester.Section(("Elections:orders:Priority", "20")))
                .AddElection("orders", election =>
                {
                    election.Priority = 10;
                    election.StopTimeout = TimeSpan.FromSeconds(5);
                });
        });

        var orders = provider.GetRequiredService<ClusterSettings>().Elections["orders"];

        Assert.Equal((20, TimeSpan.FromSeconds(5)), (orders.Priority, orders.StopTimeout));
    }

    [Fact]
    public async Task Calls_of_AddFailover_add_up_and_the_last_setting_wins()
    {
        await using var provider = Provide(services =>
        {
            services.AddFailover(OptionsTester.Section(("ClusterId", "one"), ("Member", "m1"), ("Members:m1", "127.0.0.1:7101"))).AddElection("orders");
            services.AddFailover(options => options.ClusterId = "two").AddElection("billing");
        });

        var settings = provider.GetRequiredService<ClusterSettings>();

        Assert.Equal(("two", "m1"), (settings.ClusterId, settings.Self));
        Assert.Equal(["billing", "orders"], settings.Elections.Keys.Order());
        Assert.Single(provider.GetServices<ILeaderElectionFactory>());
    }

    [Fact]
    public async Task The_Failover_section_is_used_if_the_root_configuration_is_passed()
    {
        var configuration = new ConfigurationBuilder()
            .AddInMemoryCollection([KeyValuePair.Create("Failover:ClusterId", (string?)"shop"), KeyValuePair.Create("Other", (string?)"x")])
            .Build();
        await using var provider = Provide(services => services.AddFailover(configuration));

        Assert.Equal("shop", provider.GetRequiredService<ClusterSettings>().ClusterId);
    }

    [Fact]
    public async Task Messages_name_the_section_that_was_given()
    {
        var configuration = new ConfigurationBuilder()
            .AddInMemoryCollection([KeyValuePair.Create("My:Cluster:ClusterId", (string?)"a b")])
            .Build();
        await using var provider = Provide(services => services.AddFailover(configuration.GetSection("My:Cluster")));

        Assert.StartsWith("My:Cluster:ClusterId = 'a b':", Assert.Single(OptionsTester.Errors(provider)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Services_and_handlers_of_unknown_elections_are_reported_at_start()
    {
        using var host = new HostBuilder()
            .ConfigureServices(services => services.AddFailover(options => options.Join.Add("127.0.0.1:7101"))
                .AddElection("orders")
                .AddLeaderService<ScriptedService>("oders")
                .AddLeadershipHandler<RecordingHandler>("billing"))
            .Build();

        var error = await Assert.ThrowsAsync<OptionsValidationException>(() => host.StartAsync(TestContext.Current.CancellationToken));

        Assert.Equal(
            [
                "Failover:Elections:oders = (not set): AddLeaderService<ScriptedService>(\"oders\") needs an election of that name; " +
                "the registered elections are orders. Call AddElection(\"oders\").",
                "Failover:Elections:billing = (not set): AddLeadershipHandler<RecordingHandler>(\"billing\") needs an election of that name; " +
                "the registered elections are orders. If another program does the work, call " +
                "AddElection(\"billing\", e => e.Candidate = false). If this one does, call AddElection(\"billing\").",
            ],
            error.Failures);
    }

    [Fact]
    public void Registering_the_same_service_twice_for_an_election_is_rejected()
    {
        var builder = new ServiceCollection().AddFailover().AddLeaderService<ScriptedService>("orders").AddLeaderService<ScriptedService>("billing");

        var error = Assert.Throws<ArgumentException>(() => builder.AddLeaderService<ScriptedService>("orders"));

        Assert.StartsWith("AddLeaderService<ScriptedService>(\"orders\") has already been called.", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Operations_before_the_start_fail_with_the_reason()
    {
        await using var provider = Provide(services => services.AddFailover().AddElection("orders"));
        var orders = provider.GetRequiredKeyedService<ILeaderElection>("orders");

        var error = await Assert.ThrowsAsync<FailoverException>(() => orders.HandOverAsync(null, TestContext.Current.CancellationToken));

        Assert.StartsWith("Failover has not started yet.", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_clock_of_the_application_is_not_used()
    {
        await using var provider = Provide(services =>
        {
            services.AddSingleton(TimeProvider.System);
            services.AddFailover();
        });

        Assert.Same(BootTimeProvider.Instance, provider.GetRequiredKeyedService<TimeProvider>(FailoverClock.Key));
        Assert.Same(TimeProvider.System, provider.GetRequiredService<TimeProvider>());
    }

    private static ServiceProvider Provide(Action<IServiceCollection> configure)
    {
        var services = new ServiceCollection();
        services.AddLogging();
        configure(services);
        return services.BuildServiceProvider(new ServiceProviderOptions { ValidateOnBuild = true, ValidateScopes = true });
    }
}
