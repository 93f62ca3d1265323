using Failover.Configuration;
using Failover.Driver;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Configuration.Memory;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace Failover.Tests.Configuration;

/// <summary>
/// Binds and validates options in a host, with its configuration, because some rules read that. The environment is
/// <c>Development</c>, so a test needs no voters. The application declares every election that the settings name.
/// </summary>
internal static class OptionsTester
{
    public static ClusterSettings Accept(params (string Key, string? Value)[] configuration) => Resolve<ClusterSettings>(configuration);

    public static DriverSettings AcceptForDriver(params (string Key, string? Value)[] configuration) =>
        Resolve<DriverSettings>(configuration);

    /// <summary>Returns the validation errors, of which there must be at least one.</summary>
    public static IEnumerable<string> Errors(params (string Key, string? Value)[] configuration)
    {
        using var host = Build(Source(configuration));
        return Errors(host.Services);
    }

    public static IEnumerable<string> Errors(Action<FailoverOptions> configure)
    {
        var configured = new FailoverOptions();
        configure(configured);
        using var host = Build(Source(), builder => Declare(builder.Services.AddFailover(configure), configured.Elections.Keys));
        return Errors(host.Services);
    }

    public static IEnumerable<string> Errors(IServiceProvider provider) =>
        Assert.Throws<OptionsValidationException>(() => provider.GetRequiredService<IOptions<FailoverOptions>>().Value).Failures;

    public static IConfigurationSection Section(params (string Key, string? Value)[] configuration) =>
        new ConfigurationBuilder().Add(Source(configuration)).Build().GetSection("Failover");

    /// <summary>Returns a configuration source that has these keys below <c>Failover</c>.</summary>
    public static MemoryConfigurationSource Source(params (string Key, string? Value)[] configuration) =>
        new() { InitialData = configuration.Select(pair => KeyValuePair.Create($"Failover:{pair.Key}", pair.Value)) };

    /// <summary>Builds a host that passes its section to <c>AddFailover</c>.</summary>
    public static IHost Build(IConfigurationSource configuration) => Build(configuration, builder =>
    {
        var section = builder.Configuration.GetSection("Failover");
        Declare(builder.Services.AddFailover(section), section.GetSection("Elections").GetChildren().Select(election => election.Key));
    });

    /// <summary>Builds a host that has only the registrations of the test.</summary>
    public static IHost Build(IConfigurationSource configuration, Action<HostApplicationBuilder> register)
    {
        var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings { EnvironmentName = Environments.Development });
        builder.Configuration.Sources.Add(configuration);
        register(builder);
        return builder.Build();
    }

    private static T Resolve<T>((string Key, string? Value)[] configuration)
        where T : notnull
    {
        using var host = Build(Source(configuration));
        return host.Services.GetRequiredService<T>();
    }

    private static void Declare(IFailoverBuilder failover, IEnumerable<string> elections)
    {
        foreach (var name in elections)
        {
            failover.AddElection(name);
        }
    }
}
