using Failover.Configuration;
using Failover.Driver;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Failover.Tests.Configuration;

/// <summary>Names are case-insensitive.</summary>
public sealed class NameSpellingTests
{
    private static readonly Dictionary<string, string?> InFile = new()
    {
        ["Failover:Member"] = "n2",
        ["Failover:Members:n1"] = "127.0.0.1:7101",
        ["Failover:Members:n2"] = "127.0.0.1:7102",
        ["Failover:Members:n3"] = "127.0.0.1:7103",
        ["Failover:Elections:stock:Candidate"] = "true",
        ["Failover:Elections:stock:Promotion:Policy"] = "Automatic-Within-Limits",
        ["Failover:Elections:stock:Promotion:WithinLabel"] = "zone",
    };

    /// <summary>Spelled as in environment variables, which override the files.</summary>
    private static readonly Dictionary<string, string?> InVariables = new()
    {
        ["FAILOVER:MEMBER"] = "N2 ",
        ["FAILOVER:MEMBERS:N3"] = "127.0.0.1:7203",
        ["FAILOVER:LABELS:ZONE"] = "a",
        ["FAILOVER:ELECTIONS:DISPATCHER:PRIORITY"] = "10",
        ["FAILOVER:ELECTIONS:STOCK:PRIORITY"] = "5",
    };

    [Fact]
    public void Upper_case_variables_match_the_names_in_the_file()
    {
        using var host = Build(builder => builder.AddElection("dispatcher"));
        var settings = host.Services.GetRequiredService<ClusterSettings>();

        Assert.Equal("n2", settings.Self);
        Assert.Equal(["n1", "n2", "n3"], settings.InitialVoters.Members.Keys.Order());
        Assert.Equal("127.0.0.1:7203", settings.InitialVoters.Members["n3"].ToString());
        Assert.Equal("a", host.Services.GetRequiredService<DriverSettings>().Session.Labels["zone"]);
        Assert.Equal(["dispatcher", "stock"], settings.Elections.Keys.Order());
        Assert.Equal((10, 5), (settings.Elections["dispatcher"].Priority, settings.Elections["stock"].Priority));
        Assert.Equal("automatic-within-limits", settings.Elections["stock"].Promotion.Policy);
    }

    [Fact]
    public void An_election_is_found_in_any_case()
    {
        using var host = Build(builder => builder.AddElection("dispatcher").AddElection("Dispatcher", election => election.StopTimeout = TimeSpan.Zero));

        Assert.Equal("dispatcher", host.Services.GetRequiredKeyedService<ILeaderElection>("DISPATCHER").Name);
        Assert.Equal(TimeSpan.Zero, host.Services.GetRequiredService<ClusterSettings>().Elections["dispatcher"].StopTimeout);
    }

    private static IHost Build(Action<IFailoverBuilder> configure)
    {
        var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings());
        builder.Configuration.AddInMemoryCollection(InFile).AddInMemoryCollection(InVariables);
        configure(builder.Services.AddFailover(builder.Configuration.GetSection("Failover")));
        return builder.Build();
    }
}
