using Failover.Hosting;
using Failover.Testing;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Failover.Tests.Hosting;

/// <summary>Design-time tools, and containers other than the default one.</summary>
public sealed class ForeignHostTests
{
    [Fact]
    public async Task A_design_time_tool_neither_validates_nor_starts_a_member()
    {
        using var directory = new TempDirectory();
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Configuration.AddInMemoryCollection(
            [new("Failover:Members:n1", "${HOST}"), new("Failover:Tls:Certificate", "missing.pem"), new("Failover:LeaseDuration", "x")]);
        FailoverServices.GetOrAdd(builder.Services, "GetDocument.Insider");
        builder.Services.AddFailover(builder.Configuration).AddElection("jobs").AddAuditFile(directory.PathOf("audit.jsonl"));
        Assert.DoesNotContain(builder.Services, service => service.ServiceType == typeof(IHostedService));
        using var host = builder.Build();

        await host.StartAsync(TestContext.Current.CancellationToken);

        // The application's own hosted services may depend on these.
        Assert.False(host.Services.GetRequiredKeyedService<ILeaderElection>("jobs").IsLeader);
        Assert.Null(host.Services.GetRequiredService<IFailoverCluster>().Coordinator);
        await host.StopAsync(TestContext.Current.CancellationToken);
    }

    [Fact]
    public async Task Elections_and_partitions_resolve_without_AnyKey()
    {
        var services = new ServiceCollection();
        services.AddFailover(OptionsOf("mail"))
            .AddElection("jobs")
            .AddLeaderService<Idle>("mail")
            .AddPartitionedLeaderService<Idle>("orders", 2);
        services.RemoveAt(services.IndexOf(services.Single(service => service.ServiceKey == KeyedService.AnyKey)));
        await using var provider = services.BuildServiceProvider();

        Assert.All(["jobs", "mail", "orders.1"], name => Assert.Same(
            provider.GetRequiredService<ILeaderElectionFactory>().Get(name), provider.GetRequiredKeyedService<ILeaderElection>(name)));

        static Action<FailoverOptions> OptionsOf(string election) => options => options.Elections.Add(election, new ElectionOptions());
    }

    /// <summary>Without a key, Lamar resolves the last registration of a type, even if that is keyed.</summary>
    [Fact]
    public void No_keyed_service_follows_an_unkeyed_one_of_its_type()
    {
        var services = new ServiceCollection().AddSingleton(TimeProvider.System);
        services.AddFailover().AddElection("jobs").AddPartitionedLeaderService<Idle>("orders", 2);

        Assert.All(
            [typeof(ILeaderElection), typeof(TimeProvider)],
            type => Assert.False(services.Last(service => service.ServiceType == type).IsKeyedService));
    }

    [Fact]
    public async Task An_election_that_the_application_registered_earlier_is_kept()
    {
        var fake = new FakeElection("jobs");
        var services = new ServiceCollection().AddKeyedSingleton<ILeaderElection>("jobs", fake);
        services.AddFailover().AddElection("jobs");
        await using var provider = services.BuildServiceProvider();

        Assert.Same(fake, provider.GetRequiredKeyedService<ILeaderElection>("jobs"));
    }

    [Theory]
    [InlineData("jobs")]
    [InlineData("Jobs")]
    public async Task A_fake_of_the_only_election_also_resolves_without_a_key(string key)
    {
        var fake = new FakeElection("jobs");
        var services = new ServiceCollection();
        services.AddFailover().AddElection("jobs");
        services.AddKeyedSingleton<ILeaderElection>(key, fake).AddKeyedSingleton<ILeaderElection>("mail", new FakeElection("mail"));
        await using var provider = services.BuildServiceProvider();

        Assert.Same(fake, provider.GetRequiredKeyedService<ILeaderElection>(key));
        Assert.Same(fake, provider.GetRequiredService<ILeaderElection>());
    }

    [Fact]
    public async Task A_keyed_factory_may_depend_on_the_unkeyed_election()
    {
        var services = new ServiceCollection();
        services.AddFailover().AddElection("jobs");
        services.AddKeyedSingleton("jobs", (provider, _) => provider.GetRequiredService<ILeaderElection>());
        await using var provider = services.BuildServiceProvider();

        Assert.Same(
            provider.GetRequiredService<ILeaderElectionFactory>().Get("jobs"), provider.GetRequiredKeyedService<ILeaderElection>("jobs"));
    }

    [Fact]
    public async Task Leader_services_follow_the_real_election_and_not_a_fake()
    {
        var fake = new FakeElection("jobs");
        fake.ElectOther("n2");
        var started = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var cluster = new TestCluster(1, failover => failover.AddElection("jobs").AddLeaderService<Starter>("jobs")
            .Services.AddSingleton(started).AddKeyedSingleton<ILeaderElection>("jobs", fake));

        await cluster.StartAsync();

        await started.Task.SoonAsync();
        Assert.False(cluster["n1"].Host.Services.GetRequiredService<ILeaderElection>().IsLeader);
    }

    private sealed class Starter(TaskCompletionSource started) : LeaderService
    {
        protected internal override Task ExecuteAsync(Leadership leadership, CancellationToken lost)
        {
            started.TrySetResult();
            return Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost);
        }
    }

    private sealed class Idle : LeaderService
    {
        protected internal override Task ExecuteAsync(Leadership leadership, CancellationToken lost) => Task.CompletedTask;
    }
}
