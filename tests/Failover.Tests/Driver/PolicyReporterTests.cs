using Failover.Elections;
using Failover.Operations;
using Failover.Sessions;

namespace Failover.Tests.Driver;

/// <summary>A member is configured with operator approval, and the cluster promotes automatically.</summary>
public sealed class PolicyReporterTests : IDisposable
{
    private const int Count = 50;

    private static readonly PromotionPolicy Approved = new() { Name = PromotionPolicy.OperatorApprovedName };
    private static readonly Candidate Self = new("n1", 0, ReporterHarness.Process) { Policy = Approved };

    private readonly ReporterHarness _member = new(
        registrations: Enumerable.Range(0, Count).Select(number => new Registration($"e{number}", 0, Approved)));

    public void Dispose() => _member.Dispose();

    [Fact]
    public void Many_elections_are_counted_in_one_warning_however_many_entries_register_them()
    {
        _member.Start(Count);
        for (var number = 0; number < Count; number++)
        {
            _member.Apply(
                _member.Elections(number, 1).Select(election => election with { Candidates = election.Candidates.Add("n1", Self) }));
        }

        Assert.Collection(
            _member.Take(afterMs: 250),
            line => Assert.StartsWith("Warning 1511 Election e0:", line, StringComparison.Ordinal),
            line => Assert.Matches("^Warning 1513 .* in 49 more of its elections", line));
        _member.Apply([]);
        Assert.Empty(_member.Take(afterMs: 250));

        // A later change by an operator is reported again.
        _member.Apply([], PolicySet("e7"));
        Assert.StartsWith("Warning 1511 Election e7:", Assert.Single(_member.Take(afterMs: 250)), StringComparison.Ordinal);
    }

    [Fact]
    public void Policies_from_before_this_process_registered_are_not_compared()
    {
        _member.Apply([new ElectionState { Name = "e0" }], PolicySet("e0"));

        Assert.Empty(_member.Take(afterMs: 250));
    }

    [Fact]
    public void A_non_voting_member_with_other_settings_is_named_but_an_absent_witness_is_not()
    {
        var old = new Candidate("old", 0, Guid.Empty) { Policy = PromotionPolicy.Automatic };
        _member.OpenSession(new SessionState { Id = new SessionId("old", 1), Process = old.Process, IsNonVoter = true });

        _member.Apply([new ElectionState { Name = "e0", Candidates = Ordinal.Empty<Candidate>().Add("n1", Self).Add("old", old) }]);

        Assert.Contains("Waiting for n1, old", Assert.Single(_member.Take()), StringComparison.Ordinal);
    }

    [Fact]
    public void An_absent_voter_with_other_settings_is_named_but_a_former_voter_is_not()
    {
        var absent = new Candidate("n2", 0, Guid.Empty) { Policy = PromotionPolicy.Automatic };
        var candidates = Ordinal.Empty<Candidate>().Add("n1", Self).Add("n2", absent).Add("local", absent with { Member = "local" });

        _member.Apply([new ElectionState { Name = "e0", Candidates = candidates }]);

        Assert.Contains("Waiting for n1, n2", Assert.Single(_member.Take()), StringComparison.Ordinal);
    }

    [Fact]
    public void The_advice_to_reset_a_policy_includes_the_required_reason()
    {
        var candidates = Ordinal.Empty<Candidate>().Add("n1", Self);

        _member.Apply([new ElectionState { Name = "e0", Candidates = candidates, IsPolicySetByOperator = true }]);

        Assert.Contains("'failover policy reset e0 --reason TEXT'", Assert.Single(_member.Take()), StringComparison.Ordinal);
    }

    private static ClusterEvent.PolicySet PolicySet(string election) =>
        new(election, PromotionPolicy.Automatic, new OperatorNote("ann", null, "key"));
}
