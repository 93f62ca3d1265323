using Failover.Storage;

namespace Failover.IntegrationTests.RaftModel.Clusters;

/// <summary>A cluster for scenarios: either the simulation's model or real members.</summary>
internal interface IRaftCluster : IAsyncDisposable
{
    IReadOnlyList<string> Members { get; }

    /// <summary>
    /// How often a scenario that needs a stable leader may be tried. A machine that is busy for longer than an election timeout
    /// occasionally deposes a real leader.
    /// </summary>
    int Attempts { get; }

    /// <summary>Every process that was started, in order.</summary>
    IReadOnlyList<MemberView> Processes { get; }

    /// <summary>Starts a member that is down, with what is on its disk.</summary>
    Task StartAsync(string member);

    /// <summary>Ends a member without notifying the others.</summary>
    Task CrashAsync(string member);

    /// <summary>Drops all messages in one direction from now on.</summary>
    void Cut(string from, string to);

    void Heal(string from, string to);

    /// <summary>Makes a member resign if it leads.</summary>
    Task ResignAsync(string member);

    /// <summary>Proposes an entry at a member, whether or not it leads in that Raft term.</summary>
    PendingResult Propose(string member, string entry, long raftTerm);

    /// <summary>Makes a member confirm with a majority that it leads in that Raft term.</summary>
    PendingResult Confirm(string member, long raftTerm);

    /// <summary>A member's current or last process.</summary>
    MemberView View(string member);

    HardState HardStateOf(string member);

    /// <summary>Raises the Raft term of a member that is down, as lost elections do.</summary>
    Task MissElectionsAsync(string member, int terms);

    /// <summary>Returns when the condition holds.</summary>
    /// <exception cref="TimeoutException">The condition does not hold within a minute.</exception>
    Task UntilAsync(Func<bool> condition, string what);
}
