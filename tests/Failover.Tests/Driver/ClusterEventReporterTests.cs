using Failover.Diagnostics;
using Failover.Driver;
using Failover.Elections;
using Failover.Operations;
using Failover.Sessions;
using Microsoft.Extensions.Logging;

namespace Failover.Tests.Driver;

/// <summary>What the coordinator logs about request timeouts and vacancies.</summary>
public sealed class ClusterEventReporterTests
{
    private static readonly PromotionRequest Request = new()
    {
        Number = 1,
        Revision = 1,
        Election = "orders",
        Term = 3,
        Why = "it needs approval",
        Candidate = new SessionId("n2", 1),
        Evidence = new Evidence { Cause = VacancyCause.CrashConfirmed, LeaseHasRunOut = true, Candidates = [], Connected = 2, Quorum = 2, Members = 3 },
        EvidenceDigest = "",
        ApprovalsNeeded = 1,
        OpenedAt = default,
        RevisedAt = default,
    };

    [Theory]
    [InlineData("request-timed-out", 1505, LogLevel.Warning, "The election's policy now promotes n2.")]
    [InlineData("request-escalated", 1503, LogLevel.Critical, "It stays open.")]
    public async Task A_request_timeout_is_logged_with_its_consequence(string what, int id, LogLevel expected, string follows)
    {
        using var metrics = new FailoverMetrics(() => null);
        using var logs = new LogRecorder();
        var member = new MemberSettings { Member = "n1", Process = Guid.NewGuid(), Timing = Timing.Default };
        var reporter = new ClusterEventReporter(member, ["n1", "n2"], metrics, logs);

        reporter.Report(ClusterState.Initial, [Changed(what)], isNew: true, isCoordinator: true);

        var (level, message) = await logs.NextAsync(id);
        Assert.Equal(expected, level);
        Assert.EndsWith(follows, message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("request-opened", 1500, LogLevel.Warning)]
    [InlineData("request-revised", 1501, LogLevel.Warning)]
    [InlineData("request-escalated", 1503, LogLevel.Critical)]
    [InlineData("request-timed-out", 1505, LogLevel.Warning)]
    public async Task Of_many_requests_the_first_is_named_and_the_others_are_counted(string what, int id, LogLevel level)
    {
        using var logs = new LogRecorder();
        Report(20);
        await ExpectAsync(20, level);
        Assert.Empty(logs.TakeIds());

        Report(21);
        await ExpectAsync(1, level);
        Assert.Contains($"20 more promotion requests ({what})", (await logs.NextAsync(1506)).Message, StringComparison.Ordinal);
        await ExpectAsync(20, LogLevel.Debug);

        void Report(int count)
        {
            var events = Enumerable.Repeat(Changed(what), count).ToList();
            events.ForEach(new RequestReporter(events, logs).Log);
        }

        async Task ExpectAsync(int count, LogLevel expected)
        {
            for (var line = 0; line < count; line++)
            {
                Assert.Equal(expected, (await logs.NextAsync(id)).Level);
            }
        }
    }

    [Theory]
    [InlineData(VacancyCause.LeaseExpired, 2_040, "(LeaseExpired), after 2140 ms without a leader.")]
    [InlineData(VacancyCause.LeaseExpired, null, "(LeaseExpired).")]
    [InlineData(VacancyCause.Resigned, null, "(Resigned), after 100 ms without a leader.")]
    public async Task A_promotion_is_logged_with_the_time_without_a_leader_if_known(VacancyCause cause, int? detectionMs, string end)
    {
        using var metrics = new FailoverMetrics(() => null);
        using var logs = new LogRecorder();
        var member = new MemberSettings { Member = "n1", Process = Guid.NewGuid(), Timing = Timing.Default };
        var promoted = new ClusterEvent.Promoted(
            "orders", 2, new SessionId("n2", 1), cause, DateTimeOffset.UnixEpoch, TimeSpan.FromSeconds(0.1));

        new ClusterEventReporter(member, ["n1", "n2"], metrics, logs)
            .Report(ClusterState.Initial, [promoted with { DetectionMs = detectionMs }], isNew: true, isCoordinator: true);

        Assert.EndsWith(end, (await logs.NextAsync(2200)).Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Many_vacancies_are_one_warning()
    {
        Assert.All(await VacateAsync(20), level => Assert.Equal(LogLevel.Warning, level));
        Assert.All(await VacateAsync(21), level => Assert.Equal(LogLevel.Debug, level));
    }

    private static ClusterEvent.RequestChanged Changed(string verb) =>
        new(Request, Enum.GetValues<RequestStep>().Single(step => RequestRules.VerbOf(step) == verb));

    /// <summary>Reports vacancies, and returns the levels of the messages about single ones.</summary>
    private static async Task<List<LogLevel>> VacateAsync(int count)
    {
        using var metrics = new FailoverMetrics(() => null);
        using var logs = new LogRecorder();
        var reporter = new ClusterEventReporter(new MemberSettings { Member = "n1", Process = Guid.NewGuid(), Timing = Timing.Default }, ["n1", "n2"], metrics, logs);
        var leader = new SessionId("n2", 1);
        ClusterEvent[] events =
        [
            .. Enumerable.Range(0, count).Select(n => new ClusterEvent.Vacated($"e{n}", 1, leader, VacancyCause.CrashConfirmed, default, null)),
        ];

        reporter.Report(ClusterState.Initial, events, isNew: true, isCoordinator: true);

        if (count > 20)
        {
            var (level, message) = await logs.NextAsync(2205);
            Assert.Equal(LogLevel.Warning, level);
            Assert.StartsWith($"{count} elections are vacant (CrashConfirmed); last leader: n2.", message, StringComparison.Ordinal);
        }

        var levels = new List<LogLevel>();
        while (levels.Count < count)
        {
            levels.Add((await logs.NextAsync(2201)).Level);
        }

        return levels;
    }
}
