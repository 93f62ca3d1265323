using Failover.Configuration;
using Failover.Testing;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Failover.Tests.Configuration;

/// <summary>A host whose configuration describes a cluster, but whose code does not pass it to <c>AddFailover</c>.</summary>
public sealed class UnboundSectionTests
{
    private const string Address = "127.0.0.1:7101";
    private const string Policy = "Elections:orders:Promotion:Policy";

    [Theory]
    [InlineData("Members:n1", "Members")]
    [InlineData("Join", "Join")]
    [InlineData("JOIN:0", "Join")]
    public void An_unbound_section_fails_and_names_the_missing_argument(string key, string named)
    {
        Action<IServiceCollection, IConfiguration>[] mistakes =
        [
            (services, _) => services.AddFailover(),
            (services, _) => services.AddFailover(options => options.Member = "n1"),
            (services, configuration) => services.AddFailover(configuration.GetSection("Failovr")),
            (services, _) => services.AddFailover(OptionsTester.Section(("LogLevel:Default", "Warning"))),
        ];

        Assert.All(mistakes, mistake =>
        {
            using var host = Build(key, Address, mistake);
            var error = Assert.Single(OptionsTester.Errors(host.Services));
            Assert.StartsWith($"Failover:{named} is set in the host's configuration", error, StringComparison.Ordinal);
            Assert.Contains("AddFailover(builder.Configuration.GetSection(\"Failover\"))", error, StringComparison.Ordinal);
        });
    }

    [Fact]
    public void An_explicit_single_member_is_accepted()
    {
        Action<IServiceCollection, IConfiguration>[] setups =
        [
            (services, _) => services.AddFailover().Services.UseClusterOfOne(),
            (services, _) => services.AddFailover(options => (options.Member, options.Members["me"]) = ("me", Address)),
            (services, configuration) => services.AddFailover(configuration).Services.AddFailover(options => options.Members.Clear()),
            (services, _) => services.AddFailover().Services
                .Configure<FailoverOptions>(options => options.Members["n1"] = Address)
                .PostConfigure<FailoverOptions>(options => options.Members.Clear()),
        ];

        Assert.All(setups, setup =>
        {
            using var host = Build("Members:n1", Address, setup);
            Assert.Single(host.Services.GetRequiredService<ClusterSettings>().InitialVoters.Members);
        });
    }

    [Theory]
    [InlineData("Join", "")]
    [InlineData("WarmUp", "false")]
    public void A_section_that_lists_no_voters_is_no_error(string key, string value)
    {
        using var host = Build(key, value, (services, _) => services.AddFailover());

        Assert.Equal(ClusterSettings.StandaloneMember, host.Services.GetRequiredService<ClusterSettings>().Self);
    }

    [Theory]
    [InlineData(Policy, "operator-approved", "the policy of orders is automatic")]
    [InlineData("Alerts:Webhook", "https://hooks.example/secret", "this member sends no notifications")]
    [InlineData("Alerts:Command", "/usr/local/bin/secret", "this member sends no notifications")]
    [InlineData("Tls:Authority", "secret.crt", "connections between members do not use TLS")]
    public void A_lost_policy_receiver_or_TLS_fails_if_the_voters_come_from_elsewhere(string key, string value, string effect)
    {
        var other = new ConfigurationBuilder().AddInMemoryCollection([new("Cluster:Join", Address)]).Build().GetSection("Cluster");
        Func<IServiceCollection, IFailoverBuilder>[] mistakes = [JoinInCode, services => services.AddFailover(other)];

        Assert.All(mistakes, mistake =>
        {
            using var host = Build(key, value, (services, _) => mistake(services).AddElection("orders"));
            var error = Assert.Single(OptionsTester.Errors(host.Services));
            Assert.Contains($"not passed to AddFailover. Failover:{key} is set, but {effect}.", error, StringComparison.Ordinal);
            Assert.DoesNotContain("secret", error, StringComparison.Ordinal);
        });
    }

    [Fact]
    public void A_policy_that_is_equal_overridden_or_not_needed_is_accepted()
    {
        Action<IServiceCollection, IConfiguration>[] setups =
        [
            (services, _) => JoinInCode(services).AddElection("orders", orders => orders.Promotion.Policy = "operator-approved"),
            (services, _) => JoinInCode(services).AddElection("billing"),
            (services, _) => JoinInCode(services).AddElection("orders").Services.UseClusterOfOne(),
            (services, configuration) => JoinInCode(services).AddElection("orders").Services.AddFailover(configuration).Services
                .AddFailover(options => options.Elections["orders"].Promotion.Policy = "automatic"),
        ];

        Assert.All(setups, setup =>
        {
            using var host = Build(Policy, " Operator-Approved", setup);
            Assert.Empty(host.Services.GetRequiredService<ClusterSettings>().Advice);
        });
    }

    [Fact]
    public async Task A_test_cluster_starts_although_its_services_get_the_configuration_of_the_application()
    {
        IConfiguration settings = new ConfigurationBuilder().Add(OptionsTester.Source((Policy, "operator-approved"))).Build();
        await using var cluster = new TestCluster(
            1, failover => failover.AddElection("orders").Services.AddSingleton(settings), TolerantTimings.Apply);

        await cluster.StartAsync();

        Assert.Equal("n1", (await cluster.WaitForLeaderAsync("orders")).Name);
    }

    private static IFailoverBuilder JoinInCode(IServiceCollection services) => services.AddFailover(options => options.Join.Add(Address));

    private static IHost Build(string key, string value, Action<IServiceCollection, IConfiguration> register) =>
        OptionsTester.Build(OptionsTester.Source((key, value)), builder => register(builder.Services, builder.Configuration));
}
