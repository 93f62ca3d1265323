using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Failover.Tests.Configuration;

/// <summary>Many elections are read differently from a few, with the same result.</summary>
public sealed class ManyElectionSettingsTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_number_of_scans_does_not_grow_with_the_elections(bool isChained)
    {
        var (fewer, more) = (new CountingSource(100), new CountingSource(400));

        Assert.Equal(100, Read(Provide(fewer, isChained)).Elections.Count);
        Assert.Equal(400, Read(Provide(more, isChained)).Elections.Count);
        Assert.Equal(fewer.Scans, more.Scans);
    }

    [Fact]
    public void Later_sources_override_earlier_ones_which_keep_their_spelling()
    {
        var elections = Read(Provide(new CountingSource(100), false, ("JOB7:PRIORITY", "9"), ("empty", null))).Elections;

        Assert.Contains("job7", elections.Keys.ToArray());
        Assert.Equal((9, 2), (elections["job7"].Priority, elections["job7"].Promotion.Approvals));
        Assert.Equal((1, 0), (elections["job8"].Priority, elections["empty"].Priority));
    }

    [Theory]
    [InlineData("job7:Priorty", "did you mean Priority?")]
    [InlineData("job7:Promotion:Aprovals", "did you mean Approvals?")]
    [InlineData("job7:Priority:0", "must be a single value, not a section.")]
    [InlineData("job7:Priority", "Failover:Elections:job7:Priority = 'x'")]
    public void A_mistake_among_many_elections_is_reported(string key, string message) => Assert.Contains(
        message, Assert.Single(OptionsTester.Errors(Provide(new CountingSource(100), false, (key, "x")))), StringComparison.Ordinal);

    private static FailoverOptions Read(IServiceProvider provider) => provider.GetRequiredService<IOptions<FailoverOptions>>().Value;

    private static ServiceProvider Provide(CountingSource source, bool isChained, params (string Key, string? Value)[] overrides)
    {
        var builder = new ConfigurationBuilder().Add(source);
        IConfiguration configuration = (isChained ? new ConfigurationBuilder().AddConfiguration(builder.Build()) : builder)
            .AddInMemoryCollection(overrides.Select(pair => KeyValuePair.Create($"Failover:Elections:{pair.Key}", pair.Value)))
            .Build();
        var services = new ServiceCollection().AddSingleton(configuration);
        services.AddFailover(configuration.GetSection("Failover")).Services.AddFailover(options => options.Candidate = true);
        return services.BuildServiceProvider();
    }

    private sealed class CountingSource(int elections) : ConfigurationProvider, IConfigurationSource
    {
        public int Scans { get; private set; }

        public IConfigurationProvider Build(IConfigurationBuilder builder) => this;

        public override void Load()
        {
            for (var number = 0; number < elections; number++)
            {
                Data[$"Failover:Elections:job{number}:Priority"] = "1";
                Data[$"Failover:Elections:job{number}:Promotion:Policy"] = "operator-approved";
                Data[$"Failover:Elections:job{number}:Promotion:Approvals"] = "2";
            }
        }

        public override IEnumerable<string> GetChildKeys(IEnumerable<string> earlierKeys, string? parentPath)
        {
            Scans++;
            return base.GetChildKeys(earlierKeys, parentPath);
        }
    }
}
