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

    private static IHost Build(string key, string value, Action<IServiceCollection, IConfiguration> register) =>
        OptionsTester.Build(OptionsTester.Source((key, value)), builder => register(builder.Services, builder.Configuration));
}
