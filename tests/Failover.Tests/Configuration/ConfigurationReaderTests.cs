using System.Diagnostics.CodeAnalysis;
using Failover.Configuration;

namespace Failover.Tests.Configuration;

/// <summary>Keys and values that the binder would ignore or fail on.</summary>
public sealed class ConfigurationReaderTests
{
    [Theory]
    [InlineData("LeaseDuraton", "00:00:02", "Failover:LeaseDuraton: is not a setting; did you mean LeaseDuration?")]
    [InlineData("Quarantine:AfterResign", "00:00:02", "is not a setting; the valid settings are AfterResignation, AfterServiceFailure.")]
    [InlineData("Elections:orders:Prority", "1", "Failover:Elections:orders:Prority: is not a setting; did you mean Priority?")]
    [InlineData("LeaseDuration", "2", "'2': is not a duration: a plain number would mean 2 days. Use hh:mm:ss.fff, for example 00:00:02.500.")]
    [InlineData("LeaseDuration", "2s", "'2s': is not a duration. Use hh:mm:ss.fff, for example 00:00:02.500.")]
    [InlineData("LeaseDuration", "00:00:02,5", "'00:00:02,5': is not a duration. Use hh:mm:ss.fff, for example 00:00:02.500.")]
    [InlineData("ClockRateTolerance", "0,02", "Failover:ClockRateTolerance = '0,02': is not a number. Use a decimal point: 0.02.")]
    [InlineData("Elections:orders:Priority", "1,000", "Failover:Elections:orders:Priority = '1,000': must be a whole number of at most nine digits, without separators, for example 5.")]
    [InlineData("Member", "\"n1\"", "'\"n1\"': the quotes are part of the value. Remove them: unlike a shell, docker --env-file keeps quotes.")]
    [InlineData("LeaseDuration", "'00:00:02'", "the quotes are part of the value. Remove them: unlike a shell, docker --env-file keeps quotes.")]
    [InlineData("Alerts:Webhook", "\"https://hooks.example/x\"", "Failover:Alerts:Webhook = '…': the quotes are part of the value. Remove them: unlike a shell, docker --env-file keeps quotes.")]
    [InlineData("Alerts:WebhookUrl", "https://hooks.example/x", "Failover:Alerts:WebhookUrl: is not a setting; did you mean Webhook?")]
    [InlineData("Webhook", "https://hooks.example/x", "Failover:Webhook: is not a setting; did you mean Alerts:Webhook?")]
    [InlineData("Alerts", "https://hooks.example/x", "Failover:Alerts: is a section and cannot have a single value. Set the keys below it.")]
    [InlineData("ClockRateTolerance", "two", "Failover:ClockRateTolerance = 'two': is not a number.")]
    [InlineData("Elections:orders:Priority", "5.5", "'5.5': must be a whole number of at most nine digits, without separators, for example 5.")]
    [InlineData("Elections:orders:Priority", "1.000", "'1.000': must be a whole number of at most nine digits, without separators, for example 5.")]
    [InlineData("TrustNetwork", "yes", "Failover:TrustNetwork = 'yes': must be true or false.")]
    [InlineData("CrashDetection", "Never", "'Never': must be one of ConnectionRefused, LeaseExpiryOnly, ConnectionRefusedByProxy.")]
    [InlineData("Elections:orders", "on", "is a section and cannot have a single value. Set the keys below it.")]
    [InlineData("Member:Name", "n1", "Failover:Member: must be a single value, not a section.")]
    public void Invalid_keys_and_values_are_reported(string key, string value, string message) =>
        Assert.EndsWith(message, Assert.Single(OptionsTester.Errors((key, value))), StringComparison.Ordinal);

    [Theory]
    [InlineData("Member", "n1")]
    [InlineData("DataDirectory", "/var/lib/shop")]
    [InlineData("TrustNetwork", "true")]
    [InlineData("Elections:orders:Promotion:Policy", "operator-approved")]
    public void A_rejected_value_is_not_also_reported_as_missing(string key, string value)
    {
        var settings = new Dictionary<string, string?>
        {
            ["Member"] = "n1",
            ["Members"] = "n1=n1.example:7101",
            ["DataDirectory"] = "/var/lib/shop",
            ["TrustNetwork"] = "true",
            ["Elections:orders:Promotion:Approvals"] = "2",
            ["Elections:orders:Promotion:Policy"] = "operator-approved",
            [key] = $"\"{value}\"",
        };

        var error = Assert.Single(OptionsTester.Errors([.. settings.Select(setting => (setting.Key, setting.Value))]));

        Assert.StartsWith($"Failover:{key} = '\"{value}\"': the quotes", error, StringComparison.Ordinal);
    }

    [Fact]
    public void Valid_settings_are_bound_despite_invalid_ones() => Assert.Equal(
        [
            "Failover:RenewalInterval = '5': is not a duration: a plain number would mean 5 days. Use hh:mm:ss.fff, for example 00:00:02.500.",
            "Failover:ConfirmTimeout = 0 ms: must be from 1 ms to 00:05:00.",
        ],
        OptionsTester.Errors(("RenewalInterval", "5"), ("ConfirmTimeout", "00:00:00")));

    /// <summary>00:02 is two minutes, but its author may mean two seconds.</summary>
    [Fact]
    public void A_two_part_duration_is_read_as_hours_and_minutes_with_a_warning()
    {
        var settings = OptionsTester.Accept(("LeaseDuration", "00:02"));

        Assert.Equal(TimeSpan.FromMinutes(2), settings.Timing.Lease);
        Assert.Equal(
            ["Failover:LeaseDuration = '00:02' is read as 00:02:00. Specify all three parts, hh:mm:ss, if you mean 00:00:02."],
            settings.Advice);
    }

    [Fact]
    public void The_warning_accompanies_the_errors_that_a_two_part_duration_causes() => Assert.Equal(
        [
            "Failover:ConfirmTimeout = 00:30:00: must be from 1 ms to 00:05:00.",
            "Failover:ConfirmTimeout = '00:30' is read as 00:30:00. Specify all three parts, hh:mm:ss, if you mean 00:00:30.",
        ],
        OptionsTester.Errors(("ConfirmTimeout", "00:30")));

    [Theory]
    [InlineData("CrashDetection", " leaseexpiryonly ")]
    [InlineData("TrustNetwork", " True ")]
    [InlineData("LeaseDuration", " 00:00:03 ")]
    [InlineData("ClockRateTolerance", " 2e-2 ")]
    [InlineData("Elections:orders:Priority", " 3 ")]
    [InlineData("Labels:motto", "\"first\"")]
    public void Every_value_that_the_binder_reads_is_accepted(string key, string value) => OptionsTester.Accept((key, value));

    [Theory]
    [InlineData("24:00:00", 86_400_000)]
    [InlineData("00:90:00", 5_400_000)]
    [InlineData("0:0:90.5", 90_500)]
    [InlineData("1.00:00:00", 86_400_000)]
    public void Three_parts_are_always_hours_minutes_and_seconds(string value, int milliseconds)
    {
        var settings = OptionsTester.AcceptForDriver(("Quarantine:AfterResignation", value));

        Assert.Equal(TimeSpan.FromMilliseconds(milliseconds), settings.Coordinator.ResignationQuarantine);
        Assert.Empty(OptionsTester.Accept(("Quarantine:AfterResignation", value)).Advice);
    }

    [Fact]
    public void A_duration_of_four_parts_is_accepted_with_a_warning() => Assert.Contains(
        "is read as days:hours:minutes:seconds, which is 00:02:50",
        Assert.Single(OptionsTester.Accept(("LeaseDuration", "00:00:02:50")).Advice),
        StringComparison.Ordinal);

    [Theory]
    [InlineData("5.0", 5)]
    [InlineData("-5.00", -5)]
    public void A_whole_number_may_have_a_decimal_point(string value, int priority) =>
        Assert.Equal(priority, OptionsTester.Accept(("Elections:orders:Priority", value)).Elections["orders"].Priority);

    [Fact]
    public void Keys_are_not_case_sensitive() =>
        Assert.Equal("shop", OptionsTester.Accept(("clusterid", "shop"), ("elections:orders:PRIORITY", "3")).ClusterId);

    /// <summary>A trimmed or Native AOT program keeps only the members that are declared as needed.</summary>
    [Fact]
    public void Every_options_type_is_preserved_when_trimming()
    {
        var kept = typeof(ConfigurationReader).GetMethod(nameof(ConfigurationReader.Bind))!
            .GetCustomAttributesData()
            .Where(attribute => attribute.AttributeType == typeof(DynamicDependencyAttribute))
            .Select(attribute => (Type)attribute.ConstructorArguments[1].Value!);

        Assert.Equal(SettingsTypes(typeof(FailoverOptions)).OrderBy(type => type.Name), kept.OrderBy(type => type.Name));
    }

    private static IEnumerable<Type> SettingsTypes(Type type) => type.GetProperties()
        .Select(property => property.PropertyType)
        .Select(property => property.IsGenericType ? property.GenericTypeArguments[^1] : property)
        .Where(property => property.IsClass && property != typeof(string))
        .SelectMany(SettingsTypes)
        .Prepend(type);

    [Theory]
    [InlineData("kitten", "sitting", 3)]
    [InlineData("same", "SAME", 0)]
    [InlineData("", "abc", 3)]
    public void Words_are_compared_by_edit_distance(string a, string b, int distance) => Assert.Equal(distance, EditDistance.Between(a, b));
}
