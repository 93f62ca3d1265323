using Failover.Configuration;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace Failover.Tests.Configuration;

/// <summary>A host without settings, and one with misspelled or incomplete settings.</summary>
public sealed class MissingSettingsTests
{
    private static readonly string Root = AppContext.BaseDirectory;

    [Fact]
    public void A_single_member_cluster_warns_that_every_such_process_leads() => Assert.Equal(
        "Failover:Members and Failover:Join are not set, so this is a cluster of one and every replica leads. " +
        "List all voters in Members, even if there is only one, or set Join. " +
        $"appsettings.json is read from the content root, which is '{Root}'.",
        Assert.Single(Advice("Production")));

    [Fact]
    public void No_warning_is_logged_in_development() => Assert.Empty(Advice("Development"));

    [Fact]
    public void No_warning_is_logged_if_the_single_member_is_listed() =>
        Assert.Empty(Advice("Production", ("Members:n1", "127.0.0.1:7101"), ("Member", "n1")));

    [Fact]
    public void A_member_name_without_Members_is_rejected()
    {
        var error = Assert.Throws<OptionsValidationException>(() => Advice("Production", ("Member", "n2")));

        Assert.Equal(
            "Failover:Member = 'n2': Failover:Members is not set, so this member would form a cluster of one and lead alongside the others. " +
            "List all voters there, including this one. " +
            $"appsettings.json is read from the content root, which is '{Root}'.",
            Assert.Single(error.Failures));
    }

    [Theory]
    [InlineData("order", true)]
    [InlineData("oders", true)]
    [InlineData("billing", false)]
    [InlineData("orders2", false)]
    public void A_misspelled_election_name_causes_a_warning(string name, bool isSlip) => Assert.Equal(
        isSlip ? [$"Failover:Elections:{name} defines a separate election that exists only in the configuration; did you mean orders?"] : [],
        Advice("Development", ($"Elections:{name}:Priority", "1")));

    private static IReadOnlyList<string> Advice(string environment, params (string Key, string? Value)[] configuration)
    {
        var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings { EnvironmentName = environment, ContentRootPath = Root });
        builder.Configuration.AddInMemoryCollection(configuration.Select(pair => KeyValuePair.Create($"Failover:{pair.Key}", pair.Value)));
        builder.Services.AddFailover(builder.Configuration.GetSection("Failover")).AddElection("orders");
        using var host = builder.Build();
        return host.Services.GetRequiredService<ClusterSettings>().Advice;
    }
}
