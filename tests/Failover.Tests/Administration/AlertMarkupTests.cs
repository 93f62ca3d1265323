using Failover.Administration;
using Failover.Elections;
using Failover.Operations;

namespace Failover.Tests.Administration;

/// <summary>A chat service must not turn the application's text into a mention or a link.</summary>
public sealed class AlertMarkupTests
{
    private const string Markup = "@everyone <a>";

    private readonly ClusterStatus _status = new ServiceAlertScene().Status;

    [Fact]
    public void The_key_of_a_stuck_service_is_escaped_only_in_the_text()
    {
        var name = new ElectionKey("tenant", Markup).Election;
        var stuck = new StuckService { Member = "w1", Election = name, Service = "Relay", Term = 1, Since = default, IsOverdue = true };

        var alerts = new StuckServiceAlertWatch().Evaluate(_status with { StuckServices = [stuck] }, TimeSpan.Zero);

        AssertEscaped(alerts);
        Assert.Equal(name, alerts[0].Election);
    }

    [Fact]
    public void A_key_without_markup_stays_readable_in_a_stuck_service()
    {
        var name = new ElectionKey("tenant", "Acme").Election;
        var stuck = new StuckService { Member = "w1", Election = name, Service = "Relay", Term = 1, Since = default, IsOverdue = true };

        var alerts = new StuckServiceAlertWatch().Evaluate(_status with { StuckServices = [stuck] }, TimeSpan.Zero);

        Assert.Contains("""Relay of tenant["Acme"] in term 1.""", Assert.Single(alerts).Text, StringComparison.Ordinal);
    }

    [Fact]
    public void The_reason_of_a_rejected_registration_is_escaped()
    {
        var status = _status with { RejectedRegistrations = [new("w1", "orders", Markup)] };

        AssertEscaped(new RegistrationAlertWatch(TimeSpan.Zero).Evaluate(status, ClusterState.Initial, TimeSpan.Zero));
    }

    [Fact]
    public void The_error_of_a_key_source_is_escaped()
    {
        var problem = new KeySourceProblem { Member = "w1", Group = "tenant", Kind = KeySourceProblemKind.Failing, Since = default };
        var status = _status with { KeySourceProblems = [problem with { ErrorType = Markup }] };

        AssertEscaped(new KeySourceAlertWatch(TimeSpan.Zero).Evaluate(status, ClusterState.Initial, TimeSpan.Zero));
    }

    [Fact]
    public void The_description_of_a_recovery_is_escaped() => AssertEscaped(new AlertScene { Abandonment = Markup }.Until(0));

    private static void AssertEscaped(IEnumerable<Alert> alerts) =>
        Assert.Contains(@"\u{40}everyone \u{3c}a\u{3e}", Assert.Single(alerts).Text, StringComparison.Ordinal);
}
