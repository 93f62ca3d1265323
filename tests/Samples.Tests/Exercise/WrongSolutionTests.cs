using Exercise;
using Failover;
using Xunit.Sdk;

namespace Samples.Tests.Exercise;

/// <summary>Each plausible wrong solution of the exercise fails the test of the rule that it breaks.</summary>
public sealed class WrongSolutionTests
{
    [Fact]
    public Task Counting_terms_fails_after_two_shutdowns() =>
        AssertFailsAsync(CountsTerms, tests => tests.Rule_2_A_leader_that_shuts_down_is_replaced_every_time());

    [Fact]
    public Task Excluding_only_an_expired_lease_fails_after_a_resignation() =>
        AssertFailsAsync(CountsTerms, tests => tests.Rule_5_A_leader_that_resigns_is_not_replaced_without_approval());

    [Fact]
    public Task Counting_all_earlier_leaders_fails_after_two_shutdowns_and_a_crash() => AssertFailsAsync(
        context => context.Evidence.Cause != VacancyCause.CrashConfirmed || context.History.Count < 3,
        tests => tests.Rule_4_Shutdowns_do_not_count_as_crashes());

    [Fact]
    public Task Always_promoting_fails_at_the_third_crash() =>
        AssertFailsAsync(_ => true, tests => tests.Rule_4_The_third_crash_needs_approval());

    [Fact]
    public Task Counting_crashes_in_a_field_fails_after_a_change_of_coordinator() => AssertFailsAsync(
        () =>
        {
            var crashes = 0;
            return new WrongPolicy(context => context.Evidence.Cause != VacancyCause.CrashConfirmed || ++crashes < 3);
        },
        tests => tests.Rule_4_The_count_of_crashes_survives_a_change_of_coordinator());

    [Fact]
    public Task Listing_the_causes_that_need_approval_fails_at_another_cause() => AssertFailsAsync(
        context => context.Evidence.Cause is not (VacancyCause.LeaseExpired or VacancyCause.Resigned),
        tests => tests.Rule_5_Every_other_cause_needs_approval());

    [Fact]
    public Task Applying_the_limit_to_every_cause_fails_at_a_shutdown() => AssertFailsAsync(
        context => context.History.Count(term => term.Cause == VacancyCause.CrashConfirmed) < 2,
        tests => tests.Rule_2_A_leader_that_shuts_down_is_replaced_even_after_two_crashes());

    private static bool CountsTerms(PromotionContext context) => context.Evidence.Cause != VacancyCause.LeaseExpired && context.Term < 3;

    private static Task AssertFailsAsync(Predicate<PromotionContext> promotes, Func<CarefulPolicyTests, Task> test) =>
        AssertFailsAsync(() => new WrongPolicy(promotes), test);

    private static async Task AssertFailsAsync(Func<IPromotionPolicy> create, Func<CarefulPolicyTests, Task> test)
    {
        await using var tests = new CarefulPolicyTests { CreatePolicy = create };

        await Assert.ThrowsAsync<TrueException>(() => test(tests));
    }

    private sealed class WrongPolicy(Predicate<PromotionContext> promotes) : IPromotionPolicy
    {
        public ValueTask<PromotionVerdict> DecideAsync(PromotionContext context, CancellationToken cancellationToken) =>
            ValueTask.FromResult(promotes(context) ? PromotionVerdict.Promote() : PromotionVerdict.RequireApproval("no rule allows it"));
    }
}
