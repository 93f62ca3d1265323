using Failover.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Failover.Tests.Hosting;

/// <summary>A mistake in the use of an election group names its cause.</summary>
public sealed class GroupMistakeTests : IDisposable
{
    private const string Tenant = "tenant";

    private readonly LogRecorder _logs = new();

    public static TheoryData<string, Action<IFailoverBuilder>> Registrations { get; } = new()
    {
        { "Call AddElectionGroup(\"tenant\").", failover => failover.AddLeaderService<Worker>(Tenant) },
        { "Call AddElectionGroup(\"tenant\").", failover => failover.AddLeaderHostedService<HostedWorker>(Tenant) },
        { "Call AddElectionGroup(\"tenant\").", failover => failover.AddElection(Tenant).UseKeys<Source>(Tenant, TimeSpan.FromSeconds(1)) },
        { "Did you mean 'tenant'?", failover => failover.AddElectionGroup(Tenant).AddLeaderService<Worker>("tenants") },
        { "Did you mean 'tenant'?", failover => failover.AddElectionGroup(Tenant).UseKeys<Source>("tennant", TimeSpan.FromSeconds(1)) },
        { "names one key of a group. Pass \"tenant\"", failover => failover.AddElectionGroup(Tenant).AddLeaderService<Worker>("tenant~acme") },
    };

    public static TheoryData<bool, Action<IFailoverBuilder>> Injections { get; } = new()
    {
        { true, failover => failover.AddElectionGroup(Tenant).AddLeaderService<Unnamed>(Tenant) },
        { true, failover => failover.AddPartitionedLeaderService<Unnamed>("shards", 2) },
        { true, failover => failover.AddElectionGroup(Tenant).AddLeaderService<Indirect>(Tenant).Services.AddScoped<Helper>() },
        { false, failover => failover.AddElectionGroup(Tenant).AddLeaderService<Indirect>(Tenant).Services.AddSingleton<Helper>() },
        { false, failover => failover.AddElectionGroup(Tenant).AddLeaderService<Named>(Tenant) },
        { false, failover => failover.AddLeaderService<Unnamed>("billing") },
    };

    public static TheoryData<bool, Action<IFailoverBuilder>> KeySources { get; } = new()
    {
        { true, failover => failover.Services.AddSingleton<IElectionKeySource, Source>() },
        { true, failover => failover.Services.AddScoped<Source>() },
        { true, failover => failover.Services.AddScoped<IElectionKeySource>(_ => new Source()) },
        { false, failover => failover.UseKeys<Source>(Tenant, TimeSpan.FromSeconds(1)).Services.AddScoped<IElectionKeySource, Source>() },
        { false, failover => failover.AddElectionGroup("device").UseKeys<Source>(Tenant, TimeSpan.FromSeconds(1)) },
    };

    public void Dispose() => _logs.Dispose();

    [Theory]
    [MemberData(nameof(Registrations), DisableDiscoveryEnumeration = true)]
    public void A_missing_or_misspelt_group_is_reported_at_startup(string advice, Action<IFailoverBuilder> register)
    {
        using var host = Build(register);

        var error = FindError(host);

        Assert.Contains(advice, error, StringComparison.Ordinal);
        Assert.DoesNotContain("AddElection(", error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Elections:tenant~acme:Priority")]
    [InlineData("Elections:tenant:acme:Priority")]
    public void Settings_for_one_key_are_rejected_with_the_alternatives(string setting)
    {
        using var host = Build(failover => failover.AddElectionGroup(Tenant), setting);

        Assert.EndsWith(
            "All keys of a group share the settings directly under Failover:Elections:tenant. " +
            "For one key, an operator can run 'failover policy set'.",
            FindError(host),
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_service_whose_group_is_an_ordinary_election_fails_with_the_missing_call()
    {
        await using var harness = Harness.Create(failover => failover.AddLeaderService<Worker>(Harness.Election));

        harness.Elect(term: 1);

        await harness.Logs.WaitForAsync(1202, "declare the name with AddElectionGroup");
    }

    [Theory]
    [MemberData(nameof(KeySources), DisableDiscoveryEnumeration = true)]
    public void A_key_source_that_only_the_container_knows_is_logged(bool isLogged, Action<IFailoverBuilder> register)
    {
        using var host = Build(failover => register(failover.AddElectionGroup(Tenant)));

        host.Services.GetRequiredService<RegistrationCheck>().Run();

        Assert.Equal(isLogged ? 1 : 0, _logs.Warnings.Count);
        Assert.All(_logs.Warnings, warning => Assert.Matches("^1430 .*Source .*Register it with UseKeys", warning));
    }

    [Fact]
    public void A_lookup_names_the_cause()
    {
        using var host = Build(failover => failover.AddElectionGroup(Tenant));
        var elections = host.Services.GetRequiredService<ILeaderElectionFactory>();

        AssertFails("Did you mean 'tenant'?", () => host.Services.GetRequiredService<IElectionGroups>().Find("tenants", "acme"));
        AssertFails("Did you mean 'tenant'?", () => elections.Get("tenants~acme"));
        AssertFails("is an election group, so it needs a key", () => elections.Get(Tenant));
        AssertFails("has only election groups", host.Services.GetRequiredService<ILeaderElection>);

        static void AssertFails(string cause, Func<object?> lookup) =>
            Assert.Contains(cause, Assert.ThrowsAny<SystemException>(lookup).Message, StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(Injections), DisableDiscoveryEnumeration = true)]
    public void A_service_that_would_receive_another_election_is_logged_with_both_ways(bool isLogged, Action<IFailoverBuilder> register)
    {
        using var host = Build(failover => register(failover.AddElection("billing")));

        host.Services.GetRequiredService<RegistrationCheck>().Run();

        Assert.Equal(isLogged ? 1 : 0, _logs.Warnings.Count);
        Assert.All(_logs.Warnings, warning => Assert.Matches("""^1450 .*GetLeaderElection\(\).*FromKeyedServices\("billing"\)""", warning));
    }

    [Fact]
    public void A_service_of_a_group_still_receives_the_only_ordinary_election()
    {
        using var host = Build(failover => failover.AddElection("billing").AddElectionGroup(Tenant).AddLeaderService<Unnamed>(Tenant));
        using var scope = host.Services.CreateScope();

        Assert.Equal("billing", scope.ServiceProvider.GetRequiredService<Unnamed>().Election.Name);
    }

    private static string FindError(IHost host) => Assert.Single(
        Assert.Throws<OptionsValidationException>(() => host.Services.GetRequiredService<IOptions<FailoverOptions>>().Value).Failures);

    /// <summary>In Development, the container validates its registrations before Failover does.</summary>
    private IHost Build(Action<IFailoverBuilder> register, string? setting = null)
    {
        var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings { EnvironmentName = "Development" });
        builder.ConfigureContainer(new DefaultServiceProviderFactory(new() { ValidateOnBuild = true, ValidateScopes = true }));
        builder.Services.AddSingleton<ILoggerProvider>(_logs);
        if (setting is not null)
        {
            builder.Configuration.AddInMemoryCollection([new($"Failover:{setting}", "1")]);
        }

        register(builder.Services.AddFailover(builder.Configuration.GetSection("Failover")));
        return builder.Build();
    }

    private sealed record Helper(ILeaderElection Election);

    private sealed class Source : IElectionKeySource
    {
        public Task<IReadOnlyCollection<string>> GetKeysAsync(CancellationToken cancellationToken) =>
            Task.FromResult<IReadOnlyCollection<string>>([]);
    }

    private sealed class Worker(ElectionKey key) : LeaderService
    {
        protected internal override Task ExecuteAsync(Leadership leadership, CancellationToken lost) => Task.FromResult(key);
    }

    private sealed class HostedWorker(ElectionKey key) : BackgroundService
    {
        protected override Task ExecuteAsync(CancellationToken stoppingToken) => Task.FromResult(key);
    }

    private sealed class Unnamed(ILeaderElection election) : LeaderService
    {
        public ILeaderElection Election => election;

        protected internal override Task ExecuteAsync(Leadership leadership, CancellationToken lost) => Task.CompletedTask;
    }

    private sealed class Named([FromKeyedServices("billing")] ILeaderElection election) : LeaderService
    {
        protected internal override Task ExecuteAsync(Leadership leadership, CancellationToken lost) => Task.FromResult(election);
    }

    private sealed class Indirect(Helper helper) : LeaderService
    {
        protected internal override Task ExecuteAsync(Leadership leadership, CancellationToken lost) => Task.FromResult(helper);
    }
}
