using Failover.Configuration;
using Failover.Driver;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Failover.Tests.Configuration;

/// <summary>Binds and validates options as a host would.</summary>
internal static class OptionsTester
{
    public static ClusterSettings Accept(params (string Key, string? Value)[] configuration) =>
        Provide(Section(configuration)).GetRequiredService<ClusterSettings>();

    public static DriverSettings AcceptForDriver(params (string Key, string? Value)[] configuration) =>
        Provide(Section(configuration)).GetRequiredService<DriverSettings>();

    /// <summary>Returns the validation errors, of which there must be at least one.</summary>
    public static IEnumerable<string> Errors(params (string Key, string? Value)[] configuration) =>
        Errors(Provide(Section(configuration)));

    public static IEnumerable<string> Errors(Action<FailoverOptions> configure)
    {
        var services = new ServiceCollection();
        services.AddFailover(configure);
        return Errors(services.BuildServiceProvider());
    }

    public static IEnumerable<string> Errors(IServiceProvider provider) =>
        Assert.Throws<OptionsValidationException>(() => provider.GetRequiredService<IOptions<FailoverOptions>>().Value).Failures;

    public static IConfigurationSection Section(params (string Key, string? Value)[] configuration) => new ConfigurationBuilder()
        .AddInMemoryCollection(configuration.Select(pair => KeyValuePair.Create($"Failover:{pair.Key}", pair.Value)))
        .Build()
        .GetSection("Failover");

    private static ServiceProvider Provide(IConfiguration section)
    {
        var services = new ServiceCollection();
        services.AddFailover(section);
        return services.BuildServiceProvider();
    }
}
