using Failover.Configuration;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Failover.Tests.Configuration;

/// <summary>Settings for an election that the application's code does not mention.</summary>
public sealed class UnusedElectionTests
{
    private static readonly (string, string?) Jobs = ("Elections:jobs:Priority", "1");

    [Fact]
    public void The_error_lists_the_declared_elections_and_three_fixes() => Assert.Equal(
        "Failover:Elections:jobs: no call of AddElection declares jobs, so this process could lead without doing the work. " +
        "The code declares orders, mail, shards, tenant. After a rename or a typo, move the settings to the right name, or delete them. " +
        "For a rename, first stop every process that uses the old name, or the work will run under both names. " +
        "If another program does the work, call AddElection(\"jobs\", e => e.Candidate = false). " +
        "If this one does, call AddElection(\"jobs\").",
        ErrorOf(
            failover => failover.AddElection("orders").AddElection("mail").AddElection("ORDERS")
                .AddPartitionSet("shards", 2).AddElectionGroup("tenant"),
            Jobs));

    [Fact]
    public void Many_elections_share_one_error()
    {
        var error = ErrorOf(_ => { }, [.. "abcde".Select(name => ($"Elections:{name}:Priority", (string?)"1"))]);

        Assert.StartsWith("Failover:Elections:a: no call of AddElection declares a, b, c and 2 more,", error, StringComparison.Ordinal);
        Assert.Contains("The code declares no election.", error, StringComparison.Ordinal);
    }

    [Fact]
    public void An_election_that_is_only_added_to_the_options_is_rejected() => Assert.Contains(
        "no call of AddElection declares jobs",
        ErrorOf(failover => failover.Services.AddFailover(options => options.Elections["jobs"] = new ElectionOptions())),
        StringComparison.Ordinal);

    [Fact]
    public void A_handler_does_not_mention_the_election() => Assert.Contains(
        "no call of AddElection declares jobs",
        ErrorOf(failover => failover.AddLeadershipHandler<RecordingHandler>("jobs"), Jobs),
        StringComparison.Ordinal);

    [Theory]
    [InlineData("my jobs", "an election's name must be")]
    [InlineData("tenant~acme", "names one key of a group")]
    [InlineData("shards.1", "is the name of a partition")]
    public void A_name_that_cannot_be_declared_has_only_its_own_error(string name, string cause) => Assert.Contains(
        cause,
        ErrorOf(failover => failover.AddPartitionSet("shards", 2).AddElectionGroup("tenant"), ($"Elections:{name}:Priority", "1")),
        StringComparison.Ordinal);

    [Theory]
    [InlineData("Candidate", "true")]
    [InlineData("Candidate", "false")]
    [InlineData("Elections:jobs:Candidate", "True")]
    [InlineData("Elections:jobs:Candidate", "false")]
    [InlineData("Witness", "true")]
    public void An_explicit_setting_confirms_the_election(string key, string value)
    {
        using var host = Build(_ => { }, Jobs, (key, value), ("Member", "n1"), ("Members:n1", "127.0.0.1:7101"));

        Assert.Empty(host.Services.GetRequiredService<ClusterSettings>().Advice);
    }

    [Fact]
    public void A_declaration_or_a_leader_service_mentions_the_election_and_a_test_host_needs_neither()
    {
        Action<IFailoverBuilder>[] setups =
        [
            failover => failover.AddElection("JOBS"),
            failover => failover.AddPartitionSet("jobs", 2),
            failover => failover.AddElectionGroup("jobs"),
            failover => failover.AddLeaderService<Idle>("jobs"),
            failover => failover.Services.UseClusterOfOne(),
        ];

        Assert.All(setups, setup =>
        {
            using var host = Build(setup, Jobs);
            Assert.Empty(host.Services.GetRequiredService<ClusterSettings>().Advice);
        });
    }

    private static string ErrorOf(Action<IFailoverBuilder> register, params (string Key, string? Value)[] settings)
    {
        using var host = Build(register, settings);
        return Assert.Single(OptionsTester.Errors(host.Services));
    }

    private static IHost Build(Action<IFailoverBuilder> register, params (string Key, string? Value)[] settings) =>
        OptionsTester.Build(OptionsTester.Source(settings), builder => register(builder.Services.AddFailover(builder.Configuration)));

    private sealed class Idle : LeaderService
    {
        protected internal override Task ExecuteAsync(Leadership leadership, CancellationToken lost) => Task.CompletedTask;
    }
}
