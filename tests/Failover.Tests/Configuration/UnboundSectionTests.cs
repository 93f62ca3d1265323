using Failover.Configuration;
using Failover.Testing;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.Tests.Configuration;

/// <summary>A host whose configuration describes a cluster, but whose code does not pass it to <c>AddFailover</c>.</summary>
public sealed class UnboundSectionTests
{
    private const string Address = "127.0.0.1:7101";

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
        ];

        Assert.All(mistakes, mistake =>
        {
            using var provider = Provide(key, Address, mistake);
            var error = Assert.Single(OptionsTester.Errors(provider));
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
            using var provider = Provide("Members:n1", Address, setup);
            Assert.Single(provider.GetRequiredService<ClusterSettings>().InitialVoters.Members);
        });
    }

    [Theory]
    [InlineData("Join", "")]
    [InlineData("WarmUp", "false")]
    public void A_section_that_lists_no_voters_is_no_error(string key, string value)
    {
        using var provider = Provide(key, value, (services, _) => services.AddFailover());

        Assert.Equal(ClusterSettings.StandaloneMember, provider.GetRequiredService<ClusterSettings>().Self);
    }

    private static ServiceProvider Provide(string key, string value, Action<IServiceCollection, IConfiguration> register)
    {
        IConfiguration configuration = new ConfigurationBuilder().AddInMemoryCollection([new($"Failover:{key}", value)]).Build();
        var services = new ServiceCollection().AddSingleton(configuration);
        register(services, configuration);
        return services.BuildServiceProvider();
    }
}
