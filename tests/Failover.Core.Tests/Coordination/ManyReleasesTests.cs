namespace Failover.Core.Tests.Coordination;

public sealed class ManyReleasesTests
{
    private const int Limit = 16;
    private const string Reason = "maintenance";

    private readonly string[] _names = [.. Enumerable.Range(0, 100).Select(number => $"n{number}")];
    private readonly CoordinatorHarness _coordinator;

    public ManyReleasesTests()
    {
        var log = StateBuilder.ThreeCandidates().Lead("c");
        Registration[] all = [.. _names.Select(name => new Registration(name, 0, PromotionPolicy.Automatic))];
        log.Apply(new Command.Register(StateBuilder.Id("a"), [.. all]), new Command.Register(StateBuilder.Id("b"), [.. all]));
        Array.ForEach(_names, name => log.Lead("a", election: name));
        _coordinator = CoordinatorHarness.Settled(log);
        _coordinator.Coordinator.CommandsPerEntry = Limit;
    }

    [Theory]
    [InlineData(1, 0)]
    [InlineData(Limit, Limit / 2)]
    public void An_entry_with_releases_leaves_room_for_their_successors(int limit, int promotions)
    {
        _coordinator.Coordinator.CommandsPerEntry = limit;
        Release(_names);

        // The first release was proposed before the others arrived.
        _coordinator.Commit();
        var commands = _coordinator.Commit();

        Assert.Equal((limit, promotions), (commands.Count, commands.Count(command => command is Command.Promote)));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_goodbye_with_a_reason_hands_over_all_leaderships_with_one_command(bool failsOnce)
    {
        _coordinator.Receive("a", new SessionMessage.Goodbye { HandOverReason = Reason });
        if (failsOnce)
        {
            _coordinator.Fail();
            _coordinator.At(100).Coordinator.Tick(_coordinator.Now);
        }

        Assert.Equal(new Command.CloseSession(StateBuilder.Id("a"), VacancyCause.HandedOver, Reason), _coordinator.Commit()[0]);
        _coordinator.CommitAll();
        Assert.All(_names, name => AssertLeader(name, "b", VacancyCause.HandedOver));
    }

    private void Release(string[] names) =>
        Array.ForEach(names, name => _coordinator.Receive("a", new SessionMessage.Released(name, 1, VacancyCause.HandedOver, Reason, 0)));

    private void AssertLeader(string name, string member, VacancyCause cause)
    {
        var election = _coordinator.Log.State.Elections[name];
        Assert.Equal((member, cause), (election.Leader?.Member, election.Cause));
    }
}
