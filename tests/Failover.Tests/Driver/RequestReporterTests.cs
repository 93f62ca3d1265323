using Failover.Elections;
using Failover.Operations;
using Failover.Sessions;
using Failover.Shared;
using static Failover.Tests.Driver.ReporterHarness;

namespace Failover.Tests.Driver;

/// <summary>When the coordinator warns about the promotion requests of planned work.</summary>
public sealed class RequestReporterTests : IDisposable
{
    private static readonly string Planned =
        new PlanMark(PlanMark.DrainOf("n2"), "0123", DateTimeOffset.UnixEpoch).AppendToReason("kernel");

    private readonly ReporterHarness _member = new() { IsCoordinator = true };

    public void Dispose() => _member.Dispose();

    [Theory]
    [InlineData(VacancyCause.Operator)]
    [InlineData(VacancyCause.HandedOver)]
    public async Task Only_a_planned_request_that_is_open_after_five_seconds_is_a_warning(VacancyCause cause)
    {
        Open(count: 3, cause, cause == VacancyCause.Operator ? Planned : PlanTexts.DrainRelease("n2", "alice"));
        _member.Apply(_member.Elections(0, 2).Select(election => Promoted(election, "n3") with { Request = null }));
        Assert.Empty(TakeWarnings(afterMs: 4_999));

        List<string> warnings = [];
        await Eventually.TrueAsync(() =>
        {
            warnings.AddRange(TakeWarnings(afterMs: 1_000));
            return warnings.Count > 0;
        });

        Assert.StartsWith("Warning 1500 Election e2: request 3 ", Assert.Single(warnings), StringComparison.Ordinal);
    }

    [Fact]
    public void A_request_after_an_ordinary_resignation_is_a_warning_at_once()
    {
        Open(count: 1, VacancyCause.Operator, "kernel");

        Assert.StartsWith("Warning 1500 ", Assert.Single(TakeWarnings(afterMs: 0)), StringComparison.Ordinal);
    }

    [Fact]
    public void A_request_after_a_leave_is_no_warning_at_first()
    {
        Open(count: 1, VacancyCause.HandedOver, ReleaseReasons.Leave);

        Assert.Empty(TakeWarnings(afterMs: 4_999));
    }

    private string[] TakeWarnings(int afterMs) =>
        [.. _member.Take(afterMs).Where(line => line.StartsWith("Warning", StringComparison.Ordinal))];

    private void Open(int count, VacancyCause cause, string reason)
    {
        _member.Start(count);
        ElectionState[] vacant =
        [
            .. _member.Elections(0, count).Select((election, index) => Vacated(election, cause, reason: reason) with
            {
                Request = new PromotionRequest
                {
                    Number = index + 1,
                    Revision = 1,
                    Election = election.Name,
                    Term = 1,
                    Why = "every change of leader needs approval",
                    Candidate = new SessionId("n3", 1),
                    Evidence = null!,
                    EvidenceDigest = "",
                    ApprovalsNeeded = 2,
                    OpenedAt = default,
                    RevisedAt = default,
                },
            }),
        ];
        _member.Apply(vacant, [.. vacant.Select(election => new ClusterEvent.RequestChanged(election.Request!, RequestStep.Opened))]);
    }
}
