using Failover.Configuration;
using Failover.Testing;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace Failover.Tests.Configuration;

/// <summary>A host without settings, and one with misspelled or incomplete settings.</summary>
public sealed class MissingSettingsTests
{
    private static readonly string Root = AppContext.BaseDirectory;

    [Theory]
    [InlineData("Production")]
    [InlineData("Staging")]
    public void A_host_without_voters_is_rejected_outside_development(string environment) => Assert.Equal(
        "Failover:Join = (not set): without it or Failover:Members, every replica would form a cluster of one and lead at the same " +
        "time. Set Join to the addresses of the voters, or list all voters in Members. " +
        $"appsettings.json is read from the content root, which is '{Root}'. " +
        "For a trial, run 'dotnet run -- --environment Development', and in a test, call UseClusterOfOne. " +
        "If the program never runs twice, not even during a deployment, it can be the only voter: " +
        "Failover:Member=local and Failover:Members:local=127.0.0.1:7101",
        Assert.Single(Errors(environment)));

    [Theory]
    [InlineData("DataDirectory", "data")]
    [InlineData("ListenAddress", "127.0.0.1:7101")]
    [InlineData("Member", " ")]
    [InlineData("Members", "")]
    [InlineData("Candidate", "false")]
    public void No_other_setting_stands_in_for_the_voters(string key, string value) =>
        Assert.StartsWith("Failover:Join = (not set)", Assert.Single(Errors("Production", (key, value))), StringComparison.Ordinal);

    [Fact]
    public void Nothing_is_logged_if_the_member_joins() => Assert.Empty(Advice("Production", ("Join", "127.0.0.1:7101")));

    [Fact]
    public void Nothing_is_logged_for_the_single_member_of_the_testing_kit()
    {
        var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings { EnvironmentName = "Testing" });
        builder.Services.AddFailover().AddElection("orders");
        builder.Services.UseClusterOfOne();
        using var host = builder.Build();

        Assert.Empty(host.Services.GetRequiredService<ClusterSettings>().Advice);
    }

    [Fact]
    public void Nothing_is_logged_in_development() => Assert.Empty(Advice("Development"));

    [Fact]
    public void Nothing_is_logged_if_the_single_member_is_listed() =>
        Assert.Empty(Advice("Production", ("Members:n1", "127.0.0.1:7101"), ("Member", "n1"), ("DataDirectory", "data")));

    [Theory]
    [InlineData("Production")]
    [InlineData("Development")]
    public void A_member_name_without_Members_is_rejected(string environment)
    {
        Assert.Equal(
            "Failover:Member = 'n2': Failover:Join and Failover:Members are not set, so this member would form a cluster of one and lead " +
            "alongside the others. Set Join to the addresses of the voters, or list all voters in Members, including this one. " +
            $"appsettings.json is read from the content root, which is '{Root}'.",
            Assert.Single(Errors(environment, ("Member", "n2"))));
    }

    [Theory]
    [InlineData("order", true)]
    [InlineData("oders", true)]
    [InlineData("billing", false)]
    [InlineData("orders2", false)]
    public void A_misspelled_election_name_causes_a_warning(string name, bool isSlip) => Assert.Equal(
        isSlip ? [$"Failover:Elections:{name} defines a separate election that exists only in the configuration; did you mean orders?"] : [],
        Advice("Development", ($"Elections:{name}:Priority", "1"), ("Candidate", "true")));

    [Theory]
    [InlineData("Approvals", "2")]
    [InlineData("ApproveFirstLeader", "true")]
    [InlineData("MostPromotions", "3")]
    [InlineData("AutomaticHandover", "true")]
    [InlineData("Window", "00:01:00")]
    [InlineData("ApproveReturn", "true")]
    [InlineData("RequestTimeout", "00:01:00")]
    [InlineData("WithinLabel", "zone")]
    public void A_promotion_setting_is_rejected_without_a_policy_and_causes_a_warning_with_automatic(string key, string value)
    {
        (string, string?) setting = ($"Elections:orders:Promotion:{key}", value);

        Assert.StartsWith(
            $"Failover:Elections:orders:Promotion:Policy = (not set): {key} is set, but no promotion in orders would wait for approval.",
            Assert.Single(Errors("Development", setting)),
            StringComparison.Ordinal);
        Assert.StartsWith(
            $"Failover:Elections:orders:Promotion:{key} has no effect, because the policy of orders is automatic, so no approval will be",
            Assert.Single(Advice("Development", setting, ("Elections:orders:Promotion:Policy", "automatic"))),
            StringComparison.Ordinal);
        Assert.Empty(Advice("Development", setting, ("Elections:orders:Promotion:Policy", "operator-approved")));
    }

    [Theory]
    [InlineData("Promotion:OnRequestTimeout", "Promote", "the requests of orders never time out", "Promotion:RequestTimeout", "00:01:00")]
    [InlineData("RestartDelay", "00:00:05", "a failed leader service of orders is not restarted", "ServiceFailureAction", "Restart")]
    [InlineData("MaxRestartDelay", "00:00:05", "a failed leader service of orders is not restarted", "ServiceFailureAction", "Restart")]
    public void A_setting_that_depends_on_another_causes_a_warning_without_it(
        string key, string value, string cause, string other, string otherValue)
    {
        (string, string?)[] settings = [("Elections:orders:Promotion:Policy", "operator-approved"), ($"Elections:orders:{key}", value)];

        Assert.StartsWith(
            $"Failover:Elections:orders:{key} has no effect, because {cause}. Set {other}",
            Assert.Single(Advice("Development", settings)),
            StringComparison.Ordinal);
        Assert.Empty(Advice("Development", [.. settings, ($"Elections:orders:{other}", otherValue)]));
    }

    [Theory]
    [InlineData("operator-approved", null, true)]
    [InlineData("automatic-within-limits", "MostPromotions", true)]
    [InlineData("automatic-within-limits", "WithinLabel", false)]
    [InlineData("automatic", null, false)]
    public void AutoBalance_causes_a_warning_if_the_policy_prevents_it(string policy, string? limit, bool isLogged)
    {
        (string, string?)[] limits = limit is null ? [] : [($"Elections:orders:Promotion:{limit}", "3")];
        (string, string?)[] promotion = [("Elections:orders:Promotion:Policy", policy), .. limits];

        var advice = Advice("Development", [.. promotion, ("Elections:orders:AutoBalance", "true")]);

        Assert.Equal(isLogged ? 1 : 0, advice.Count);
        var command = policy == "operator-approved" ? "balance --approve" : "balance";
        Assert.All(advice, text => Assert.Matches($"^Failover:Elections:orders:AutoBalance has no effect.* {policy}.*{command}'", text));
        Assert.Empty(Advice("Development", promotion));
    }

    [Theory]
    [InlineData("Alerts:Webhook", "https://hooks.example/secret", "this member sends no notifications")]
    [InlineData("Alerts:Command", "/usr/local/bin/secret", "this member sends no notifications")]
    [InlineData("Tls:Authority", "secret.crt", "connections between members do not use TLS")]
    [InlineData("Elections:orders:Promotion:Policy", "operator-approved", "the policy of orders is automatic")]
    public void A_setting_outside_the_section_causes_a_warning_without_its_value(string key, string value, string effect) => Assert.Equal(
        $"{key} is set outside the Failover section, so {effect}. If it is meant for Failover, move it to Failover:{key}.",
        Assert.Single(AdviceForHost("Development", [(key, value)])));

    [Fact]
    public void The_application_may_have_its_own_settings_with_those_names() => Assert.Empty(AdviceForHost(
        "Development",
        [
            ("Alerts:Webhook", "https://shop.example"), ("Failover:Alerts:Webhook", "https://hooks.example"), ("Tls:Port", "443"),
            ("Elections:mayor:Promotion:Policy", "seniority"),
        ]));

    [Fact]
    public void A_policy_given_as_the_value_of_its_section_is_rejected_with_the_right_key() => Assert.EndsWith(
        "Set Failover:Elections:orders:Promotion:Policy instead.",
        Assert.Single(OptionsTester.Errors(("Elections:orders:Promotion", "operator-approved"))),
        StringComparison.Ordinal);

    [Theory]
    [InlineData("Policy", "Elections:NAME:Promotion:Policy")]
    [InlineData("priority", "Elections:NAME:Priority")]
    [InlineData("Elections:orders:Policy", "Promotion:Policy")]
    [InlineData("Webhook", "Alerts:Webhook")]
    public void A_setting_at_the_wrong_level_is_rejected_with_the_right_key(string key, string intended) => Assert.EndsWith(
        $"is not a setting; did you mean {intended}?", Assert.Single(OptionsTester.Errors((key, "x"))), StringComparison.Ordinal);

    private static IEnumerable<string> Errors(string environment, params (string Key, string? Value)[] configuration) =>
        Assert.Throws<OptionsValidationException>(() => Advice(environment, configuration)).Failures;

    private static IReadOnlyList<string> Advice(string environment, params (string Key, string? Value)[] configuration) =>
        AdviceForHost(environment, configuration.Select(pair => ($"Failover:{pair.Key}", pair.Value)));

    private static IReadOnlyList<string> AdviceForHost(string environment, IEnumerable<(string Key, string? Value)> configuration)
    {
        var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings { EnvironmentName = environment, ContentRootPath = Root });
        builder.Configuration.AddInMemoryCollection(configuration.Select(pair => KeyValuePair.Create(pair.Key, pair.Value)));
        builder.Services.AddFailover(builder.Configuration.GetSection("Failover")).AddElection("orders");
        using var host = builder.Build();
        return host.Services.GetRequiredService<ClusterSettings>().Advice;
    }
}
