namespace Failover.Simulation.Faults;

/// <summary>The faults and operator actions that a plan can contain.</summary>
internal enum FaultKind
{
    CrashProcess,
    CrashAtStep,
    PowerOff,
    CrashAll,
    PauseProcess,
    Isolate,
    Partition,
    CutOneWay,

    /// <summary>Two sides that reach each other through one host only.</summary>
    Bridge,

    /// <summary>Each host reaches its neighbours only.</summary>
    Ring,

    /// <summary>The leader receives everything late, and then nothing for a long time.</summary>
    LateThenSilent,
    BreakChannels,
    SlowNetwork,
    SlowApply,

    /// <summary>A wall clock jumps forward or back by up to several days.</summary>
    SetWallClock,
    SlowApplication,
    HungApplication,
    ThrowingApplication,
    Unfit,
    ListenerFails,
    Shutdown,
    SecondProcess,
    Resign,
    ConfirmLease,
    ReportPosition,
    HandOver,
    HandOverTo,
    Depose,
    Drain,
    Undrain,
    PauseElection,
    ResumeElection,
    Approve,
    Reject,
    Promote,
    PromoteByForce,
    LetResign,
    SetPolicy,
    Explain,
    RepeatCommand,

    /// <summary>A member's name resolves to another machine, everywhere or on one machine.</summary>
    MoveName,

    /// <summary>A second process takes a member's name, which then resolves to its machine.</summary>
    MoveNameToSecondProcess,

    /// <summary>A member restarts with another configured policy: one step of a rolling restart.</summary>
    NewSettings,

    /// <summary>An operator lets a policy follow the settings again.</summary>
    ResetPolicy,

    /// <summary>
    /// Another machine gets a member's address. It refuses connections, or a second process with the member's name runs there.
    /// </summary>
    MoveAddress,

    /// <summary>An operator adds, removes, replaces or moves a voter.</summary>
    ChangeMembers,

    /// <summary>The thread pool of one member, of the coordinator or of every member runs no work.</summary>
    Starve,

    /// <summary>A non-voting member starts with another configured policy: the first half of a start-first rollout.</summary>
    StartInstance,

    /// <summary>A non-voting member shuts down, crashes or loses power, and is not restarted.</summary>
    RetireInstance,
}
