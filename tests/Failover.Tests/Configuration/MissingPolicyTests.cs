using Failover.Configuration;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Failover.Tests.Configuration;

/// <summary>The ways in which an election can get settings for approvals, with and without a policy.</summary>
public sealed class MissingPolicyTests
{
    private static readonly (string, string?) Approvals = ("Elections:orders:Promotion:Approvals", "2");

    [Fact]
    public void Elections_sets_and_groups_with_the_same_mistake_share_one_error()
    {
        using var host = Build(services => services.AddFailover()
            .AddElection("orders", RequireTwo).AddPartitionSet("shards", 4, RequireTwo).AddElectionGroup("tenant", RequireTwo));

        Assert.Equal(
            "Failover:Elections:orders:Promotion:Policy = (not set): Approvals is set, but no promotion in orders, shards, tenant " +
            "would wait for approval. Set Policy to operator-approved or automatic-within-limits. If promotions are meant to be " +
            "automatic, remove Approvals, or set Policy to automatic.",
            Assert.Single(OptionsTester.Errors(host.Services)));

        static void RequireTwo(ElectionOptions election) => election.Promotion.Approvals = 2;
    }

    [Fact]
    public void Binding_or_copying_the_default_does_not_set_the_policy()
    {
        var section = OptionsTester.Section(Approvals);
        Action<IServiceCollection>[] setups =
        [
            services => services.AddFailover(section).Services.AddFailover(section),
            services => services.AddFailover(options => section.Bind(options)),
            services => services.AddFailover().Services.Configure<FailoverOptions>(section),
            services => services.AddFailover(section).AddElection("orders", orders => orders.Promotion.Policy = new PromotionOptions().Policy),
        ];

        Assert.All(setups, setup =>
        {
            using var host = Build(setup);
            Assert.Contains("Promotion:Policy = (not set)", Assert.Single(OptionsTester.Errors(host.Services)), StringComparison.Ordinal);
        });
    }

    [Fact]
    public void An_explicit_automatic_policy_causes_only_a_warning()
    {
        var section = OptionsTester.Section(Approvals);
        var overridden = OptionsTester.Section(Approvals, ("Elections:orders:Promotion:Policy", "automatic"));
        Action<IServiceCollection>[] setups =
        [
            services => services.AddFailover(overridden).Services.AddFailover(section),
            services => services.AddFailover(options => overridden.Bind(options)),
            services => services.AddFailover(section).AddElection("orders", orders => orders.Promotion.Policy = "automatic"),
        ];

        Assert.All(setups, setup =>
        {
            using var host = Build(setup);
            Assert.Contains(
                host.Services.GetRequiredService<ClusterSettings>().Advice,
                advice => advice.Contains("Approvals has no effect", StringComparison.Ordinal));
        });
    }

    [Theory]
    [InlineData(1)]
    [InlineData(60)]
    public void One_approval_in_the_settings_is_rejected_like_two(int elections)
    {
        Assert.Equal(ErrorsWith("2"), ErrorsWith("1"));

        IEnumerable<string> ErrorsWith(string approvals) => OptionsTester.Errors(
            [.. Enumerable.Range(1, elections).Select(number => ($"ELECTIONS:e{number}:PROMOTION:approvals", (string?)approvals))]);
    }

    [Fact]
    public void One_approval_is_accepted_in_code_or_with_a_policy()
    {
        using var host = Build(services => services.AddFailover().AddElection("orders", orders => orders.Promotion.Approvals = 1));

        Assert.Empty(host.Services.GetRequiredService<ClusterSettings>().Advice);
        Assert.Empty(OptionsTester.Accept((Approvals.Item1, "1"), ("Elections:orders:Promotion:Policy", "automatic")).Advice);
    }

    [Fact]
    public void An_empty_policy_is_not_a_choice() => Assert.Contains(
        "Promotion:Policy = '': is not a policy",
        Assert.Single(OptionsTester.Errors(Approvals, ("Elections:orders:Promotion:Policy", ""))),
        StringComparison.Ordinal);

    [Theory]
    [InlineData("Witness", "true")]
    [InlineData("Candidate", "false")]
    [InlineData("Elections:orders:Candidate", "false")]
    public void A_member_that_cannot_lead_the_election_needs_no_policy(string key, string value) =>
        Assert.Equal("n1", OptionsTester.Accept(Approvals, (key, value), ("Member", "n1"), ("Members:n1", "127.0.0.1:7101")).Self);

    private static IHost Build(Action<IServiceCollection> register) => OptionsTester.Build(OptionsTester.Source(), builder =>
    {
        builder.Services.AddFailover().AddElection("orders");
        register(builder.Services);
    });
}
