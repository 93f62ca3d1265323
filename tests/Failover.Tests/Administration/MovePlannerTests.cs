using Failover.Administration;
using Failover.Elections;
using Failover.Operations;
using Failover.Sessions;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Tests.Administration;

/// <summary>A balance of six keys, all of which n1 leads.</summary>
public sealed class MovePlannerTests
{
    private static readonly string[] Members = ["n1", "n2", "n3"];
    private static readonly string[] Names = [.. "abcdef".Select(key => $"tenant~{key}")];

    [Theory]
    [InlineData("n3", false, "n2 n2 n2", "n3")]
    [InlineData("n1", false, "n2 n2 n3 n3", "")]
    [InlineData("n1", true, "", "n1")]
    public async Task A_starved_member_receives_nothing_and_gives_up_its_excess_if_it_makes_progress(
        string starved, bool isStalled, string targets, string skipped)
    {
        var state = CreateState();
        var limits = new BalanceLimits(state, DateTimeOffset.UnixEpoch);
        string[] stalled = isStalled ? [starved] : [];

        Assert.Equal(targets, await PlanAsync(state, limits, [starved], stalled));
        Assert.Equal(skipped, string.Join(' ', limits.SkippedMembers.Select(one => one.Member)));
    }

    [Theory]
    [InlineData(59, "n2 n2 n3 n3", "", "tenant~a")]
    [InlineData(60, "n2 n2 n2", "n3", "")]
    [InlineData(600, "n2 n2 n3 n3", "", "")]
    public async Task A_service_failure_excludes_first_its_election_and_then_its_member(
        int seconds, string targets, string skipped, string leftOut)
    {
        var state = CreateState(failedOn: "n3");
        var limits = new BalanceLimits(state, DateTimeOffset.UnixEpoch.AddSeconds(seconds));

        Assert.Equal(targets, await PlanAsync(state, limits));
        Assert.Equal(skipped, string.Join(' ', limits.SkippedMembers.Select(one => one.Member)));
        Assert.Equal(leftOut, string.Join(' ', limits.Exclusions.SelectMany(one => one.Elections)));
    }

    [Theory]
    [InlineData(1, "n2 n2 n3 n3")]
    [InlineData(2, "n2 n2 n2")]
    public async Task A_restarted_member_is_excluded_only_if_two_of_its_sessions_failed(int failedSessions, string targets)
    {
        List<Command> commands = [];
        for (var incarnation = 1; incarnation <= failedSessions; incarnation++)
        {
            var (name, failed, next) = (Names[incarnation], new SessionId("n3", incarnation), new SessionId("n3", incarnation + 1));
            commands.Add(new Command.Vacate(name, 1, VacancyCause.HandedOver, null, 0));
            commands.Add(new Command.Promote(name, 1, failed));
            commands.Add(new Command.Vacate(name, 2, VacancyCause.ServiceFailed, null, 0));
            commands.Add(new Command.Promote(name, 2, new SessionId("n1", 1)));
            commands.Add(new Command.CloseSession(failed, VacancyCause.Goodbye, "restarted"));
            commands.AddRange(Join(next));
        }

        var state = StateMachine.Apply(CreateState(), 2, 1, new LogEntry("n2", DateTimeOffset.UnixEpoch, [.. commands])).State;

        Assert.Equal(targets, await PlanAsync(state, new BalanceLimits(state, DateTimeOffset.UnixEpoch.AddSeconds(60))));
    }

    [Fact]
    public async Task An_approved_plan_ignores_starvation_and_service_failures() =>
        Assert.Equal("n2 n2 n3 n3", await PlanAsync(CreateState(failedOn: "n3"), limits: null, ["n3"], stalled: []));

    /// <summary>Returns the sorted targets of the moves.</summary>
    private static async Task<string> PlanAsync(
        ClusterState state, BalanceLimits? limits, string[]? starved = null, string[]? stalled = null)
    {
        var planner = new MovePlanner(ExplainAsync, drained: null, new FakeTimeProvider()) { Limits = limits };
        var moves = await planner.PlanAsync(state, new HashSet<string>(), _ => true, int.MaxValue, TestContext.Current.CancellationToken);
        return string.Join(' ', moves.Select(move => move.To).Order(StringComparer.Ordinal));

        Task<IReadOnlyList<Explanation>> ExplainAsync(string[] names) => Task.FromResult<IReadOnlyList<Explanation>>(
            [.. names.Select(name => Explain(name) with { StarvedMembers = starved, StalledMembers = stalled })]);
    }

    private static Explanation Explain(string election) => new()
    {
        Election = election,
        Coordinator = "n2",
        Term = 1,
        Summary = "",
        Details = [],
        Candidates = [.. Members.Select((member, index) => new CandidateReport { Member = member, Rank = index + 1 })],
    };

    private static Command[] Join(SessionId id) =>
    [
        new Command.OpenSession(new SessionState { Id = id, Process = Guid.NewGuid() }),
        new Command.Register(id, [.. Names.Select(name => new Registration(name, 0, PromotionPolicy.Automatic))]),
    ];

    private static ClusterState CreateState(string? failedOn = null)
    {
        List<Command> commands = [.. Members.SelectMany(member => Join(new SessionId(member, 1)))];
        if (failedOn is not null)
        {
            commands.Add(new Command.Promote(Names[0], 0, new SessionId(failedOn, 1)));
            commands.Add(new Command.Vacate(Names[0], 1, VacancyCause.ServiceFailed, null, 0));
            commands.Add(new Command.Promote(Names[0], 1, new SessionId("n1", 1)));
        }

        commands.AddRange(Names.Select(name => new Command.Promote(name, 0, new SessionId("n1", 1))));
        return StateMachine.Apply(ClusterState.Initial, 1, 1, new LogEntry("n2", DateTimeOffset.UnixEpoch, [.. commands])).State;
    }
}
