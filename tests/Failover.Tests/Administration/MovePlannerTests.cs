using Failover.Administration;
using Failover.Elections;
using Failover.Operations;
using Failover.Sessions;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Tests.Administration;

/// <summary>A balance of six elections, all of which n1 leads.</summary>
public sealed class MovePlannerTests
{
    private static readonly string[] Members = ["n1", "n2", "n3"];
    private static readonly string[] Names = ["a", "b", "c", "d", "e", "f"];

    [Theory]
    [InlineData("n3", true, "n2 n2 n2")]
    [InlineData("n1", true, "")]
    [InlineData("n3", false, "n2 n2 n3 n3")]
    public async Task Only_an_approved_plan_moves_a_leadership_to_or_from_a_starved_member(string starved, bool avoids, string targets)
    {
        var planner = new MovePlanner(ExplainAsync, drained: null, new FakeTimeProvider()) { AvoidsStarvedMembers = avoids };

        var moves = await planner.PlanAsync(
            CreateState(), new HashSet<string>(), _ => true, int.MaxValue, TestContext.Current.CancellationToken);

        Assert.Equal(targets, string.Join(' ', moves.Select(move => move.To).Order(StringComparer.Ordinal)));

        Task<IReadOnlyList<Explanation>> ExplainAsync(string[] names) =>
            Task.FromResult<IReadOnlyList<Explanation>>([.. names.Select(name => Explain(name, starved))]);
    }

    private static Explanation Explain(string election, string starved) => new()
    {
        Election = election,
        Coordinator = "n2",
        Term = 1,
        Summary = "",
        Details = [],
        Candidates = [.. Members.Select((member, index) => new CandidateReport { Member = member, Rank = index + 1 })],
        StarvedMembers = [starved],
    };

    private static ClusterState CreateState()
    {
        List<Command> commands = [];
        foreach (var id in Members.Select(member => new SessionId(member, 1)))
        {
            commands.Add(new Command.OpenSession(new SessionState { Id = id, Process = Guid.NewGuid() }));
            commands.Add(new Command.Register(id, [.. Names.Select(name => new Registration(name, 0, PromotionPolicy.Automatic))]));
        }

        commands.AddRange(Names.Select(name => new Command.Promote(name, 0, new SessionId("n1", 1))));
        return StateMachine.Apply(ClusterState.Initial, 1, 1, new LogEntry("n2", DateTimeOffset.UnixEpoch, [.. commands])).State;
    }
}
