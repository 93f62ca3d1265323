using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Failover.Tests.Hosting;

/// <summary>Mistakes in the calls of <c>AddLeaderLoop</c> and <c>AddPartitionSet</c>.</summary>
public sealed class LoopRegistrationTests
{
    private const string Call = "AddLeaderLoop<ScriptedRound>(\"orders\")";

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private readonly IFailoverBuilder _failover = new ServiceCollection().AddFailover();

    [Theory]
    [InlineData(0, 0, "from 1 ms to 1 hour")]
    [InlineData(-1, 0, "use a LeaderService")]
    [InlineData(3_600_001, 0, "\"Scheduled jobs\"")]
    [InlineData(3_600_001, 0, "If running more often is harmless, use one hour.")]
    [InlineData(1, -1, "RetryPeriod must be from zero")]
    [InlineData(3_600_000, 86_400_001, "RetryPeriod must be from zero")]
    public void An_invalid_time_is_rejected_with_the_class_and_the_fix(int intervalMs, int retryPeriodMs, string fix)
    {
        var error = Assert.Throws<ArgumentOutOfRangeException>(() => _failover.AddLeaderLoop<ScriptedRound>(
            "orders", TimeSpan.FromMilliseconds(intervalMs), loop => loop.RetryPeriod = TimeSpan.FromMilliseconds(retryPeriodMs)));

        Assert.StartsWith(Call, error.Message, StringComparison.Ordinal);
        Assert.Contains(fix, error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(-1)]
    public void A_limit_below_one_is_rejected_with_the_class_and_the_fix(int limit)
    {
        var error = Assert.Throws<ArgumentOutOfRangeException>(
            () => _failover.AddLeaderLoop<ScriptedRound>("orders", Second, loop => loop.MaxConcurrency = limit));

        Assert.StartsWith($"{Call}: MaxConcurrency must be at least 1. Remove the setting", error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("election")]
    [InlineData("set")]
    [InlineData("group")]
    public void A_limit_requires_a_progress_timeout_which_the_configuration_can_supply(string kind)
    {
        _ = kind switch
        {
            "election" => _failover.AddElection("Orders"),
            "set" => _failover.AddPartitionSet("Orders", 2),
            _ => _failover.AddElectionGroup("Orders"),
        };
        _failover.AddLeaderLoop<ScriptedRound>("orders", Second, loop => loop.MaxConcurrency = 1);
        AssertInvalid($"ProgressTimeout = (not set): is required, because {Call} sets MaxConcurrency");

        _failover.Services.PostConfigure<FailoverOptions>(options => options.Elections["orders"].ProgressTimeout = Second);

        Assert.Equal(Second, Validate().Elections["orders"].ProgressTimeout);
    }

    [Theory]
    [InlineData("orders", 1)]
    [InlineData("orders", 2)]
    [InlineData("Orders", 1)]
    public void A_class_cannot_be_added_twice_to_one_election(string election, int seconds)
    {
        _failover.AddLeaderLoop<ScriptedRound>("orders", Second);

        var error = Assert.Throws<ArgumentException>(() => _failover.AddLeaderLoop<ScriptedRound>(election, Second * seconds));

        Assert.Equal($"{Call} has already been called. Remove one of the two calls, or use another election.", error.Message);
    }

    [Fact]
    public void A_set_accepts_loops_and_services_however_it_was_declared()
    {
        _failover.AddPartitionSet("orders", 2, set => set.Priority = 3)
            .AddLeaderLoop<ScriptedRound>("orders", Second).AddLeaderService<ScriptedService>("orders")
            .AddPartitionedLeaderService<ScriptedService>("billing", 2).AddLeaderLoop<ScriptedRound>("billing", Second);

        Assert.Equal(3, Validate().Elections["orders"].Priority);
    }

    [Fact]
    public void A_loop_for_an_election_does_not_silently_run_for_each_partition_of_a_set_with_that_name()
    {
        _failover.AddElection("orders").AddLeaderLoop<ScriptedRound>("orders", Second).AddPartitionSet("Orders", 2);

        AssertInvalid($"is a partition set, but {Call} may be meant for an ordinary election");
    }

    [Fact]
    public void A_set_cannot_have_the_name_of_a_group()
    {
        _failover.AddElectionGroup("orders").AddPartitionSet("orders", 2);

        AssertInvalid("is an election group, and also an ordinary election or a partition set");
    }

    [Fact]
    public void A_forgotten_declaration_is_reported_with_the_missing_call()
    {
        _failover.AddLeaderLoop<ScriptedRound>("orders", Second).AddLeaderLoop<PartitionRound>("shards", Second);

        AssertInvalid("Call AddElection(\"orders\")");
        AssertInvalid("Call AddPartitionSet(\"shards\", partitions)");
    }

    private FailoverOptions Validate()
    {
        using var provider = _failover.Services.BuildServiceProvider();
        return provider.GetRequiredService<IOptions<FailoverOptions>>().Value;
    }

    private void AssertInvalid(string message) =>
        Assert.Contains(message, Assert.Throws<OptionsValidationException>(Validate).Message, StringComparison.Ordinal);

    private sealed class PartitionRound(PartitionInfo partition) : ILeaderRound
    {
        public Task RunAsync(Leadership leadership, CancellationToken lost) => Task.FromResult(partition);
    }
}
