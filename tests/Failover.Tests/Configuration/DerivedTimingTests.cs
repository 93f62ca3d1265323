using Failover.Configuration;
using Failover.Sessions;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.Tests.Configuration;

public sealed class DerivedTimingTests
{
    private static readonly Timing HalfSecond = new()
    {
        Lease = Ms(500),
        RenewalInterval = Ms(62),
        SafetyMargin = Ms(50),
        LowerElectionTimeout = Ms(37),
        UpperElectionTimeout = Ms(74),
        RequestTimeout = Ms(12),
        ConnectTimeout = Ms(12),
        IsDerived = true,
    };

    [Fact]
    public void A_short_lease_is_the_only_setting_needed()
    {
        Assert.Equal(HalfSecond, OptionsTester.Accept(("LeaseDuration", "00:00:00.5")).Timing);
        Assert.Equal(HalfSecond, TimingOf(options => options.LeaseDuration = Ms(500)));
    }

    [Theory]
    [InlineData(200, 10)]
    [InlineData(1_000, 25)]
    [InlineData(2_000, 50)]
    [InlineData(60_000, 50)]
    public void Retry_delays_follow_a_short_lease(int leaseMs, int delayMs) =>
        Assert.Equal(Ms(delayMs), TimingOf(options => options.LeaseDuration = Ms(leaseMs)).RetryDelay);

    [Fact]
    public void Every_lease_in_the_range_is_valid_by_itself()
    {
        for (var lease = Ms(200); lease <= Ms(2_100); lease += Ms(1))
        {
            var problems = new ConfigurationProblems("Failover");
            TimingRules.Check(new FailoverOptions { LeaseDuration = lease }, problems);
            Assert.Empty(problems.Messages);
        }
    }

    [Theory]
    [InlineData(1_900, 300)]
    [InlineData(10_000, 300)]
    [InlineData(1_500, 200)]
    public void Timings_keep_their_defaults_if_those_fit_the_lease(int lease, int upper)
    {
        var section = OptionsTester.Section(("LeaseDuration", $"{Ms(lease)}"), ("ElectionTimeoutUpper", $"{Ms(upper)}"));
        var expected = Timing.Default with { Lease = Ms(lease), UpperElectionTimeout = Ms(upper) };

        Assert.Equal(expected, TimingOf(options => section.Bind(options)));
    }

    [Fact]
    public void The_applications_own_binder_sets_only_the_keys_that_exist()
    {
        Assert.Equal(HalfSecond, TimingOf(options => OptionsTester.Section(("LeaseDuration", "00:00:00.5")).Bind(options)));
        Assert.Equal(HalfSecond, TimingOf(options =>
        {
            OptionsTester.Section(("ClusterId", "shop")).Bind(options);
            options.LeaseDuration = Ms(500);
        }));
    }

    [Fact]
    public void A_timing_that_is_set_to_its_default_is_kept()
    {
        var configured = OptionsTester.Accept(("LeaseDuration", "00:00:01"), ("LeaseSafetyMargin", "00:00:00.2")).Timing;

        Assert.Equal((Ms(200), Ms(125)), (configured.SafetyMargin, configured.RenewalInterval));
        Assert.Equal(configured, TimingOf(options => (options.LeaseSafetyMargin, options.LeaseDuration) = (Ms(200), Ms(1_000))));
    }

    [Theory]
    [InlineData("RenewalInterval", 100)]
    [InlineData("LeaseSafetyMargin", 150)]
    [InlineData("ElectionTimeoutLower", 60)]
    [InlineData("ElectionTimeoutUpper", 35)]
    [InlineData("RequestTimeout", 20)]
    [InlineData("ConnectTimeout", 20)]
    public void The_derived_timings_fit_one_that_is_set(string key, int value) =>
        Assert.True(TimingRules.IsConsistent(OptionsTester.Accept(("LeaseDuration", "00:00:00.5"), (key, $"{Ms(value)}")).Timing));

    [Fact]
    public void The_lease_that_an_error_recommends_is_valid()
    {
        var upper = ("ElectionTimeoutUpper", "00:00:00.1");

        Assert.EndsWith(
            "Raise it to 613 ms, or remove the other timings, which are then derived from the lease.",
            Assert.Single(OptionsTester.Errors(("LeaseDuration", "00:00:00.5"), upper)),
            StringComparison.Ordinal);
        Assert.Equal(Ms(613), OptionsTester.Accept(("LeaseDuration", "00:00:00.613"), upper).Timing.Lease);
    }

    private static TimeSpan Ms(int milliseconds) => TimeSpan.FromMilliseconds(milliseconds);

    private static Timing TimingOf(Action<FailoverOptions> configure)
    {
        using var host = OptionsTester.Build(OptionsTester.Source(), builder => builder.Services.AddFailover(configure));
        return host.Services.GetRequiredService<ClusterSettings>().Timing;
    }
}
