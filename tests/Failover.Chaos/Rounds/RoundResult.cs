using Failover.Chaos.Checks;
using Failover.Chaos.Plans;

namespace Failover.Chaos.Rounds;

internal sealed record RoundResult
{
    public const string Records = "records: one leader at a time, increasing terms, no stale write";
    public const string Database = "database: terms never decrease, one correct result per task";
    public const string NothingLost = "database: no acknowledged task is lost";
    public const string Progress = "progress: all members agree on a working leader after each fault";
    public const string Linearizable = "operations: the history is linearizable";
    public const string Audit = "audit trail: promotions follow the policy, commands apply once";
    public const string Approval = "audit trail: promotions have the required approvals";
    public const string Repetitions = "operators: a repeated command gets its original response";
    public const string Agreement = "audit trail: the same on all members";
    public const string ByFaults = "faults: the members react as the specific fault requires";

    /// <summary>The checks that every round must perform.</summary>
    public static readonly string[] AlwaysChecked = [Records, Database, NothingLost, Progress, Linearizable, Agreement];

    public required FaultGroup Group { get; init; }

    public required int Seed { get; init; }

    public required int Members { get; init; }

    /// <summary>The member settings in addition to the defaults.</summary>
    public required IReadOnlyList<string> Settings { get; init; }

    public required double Seconds { get; init; }

    public required IReadOnlyList<FaultWindow> Faults { get; init; }

    public required IReadOnlyList<Vacancy> Vacancies { get; init; }

    /// <summary>Descriptions of the invariant violations, with the responsible fault if there is one.</summary>
    public required IReadOnlyList<string> Violations { get; init; }

    /// <summary>How many comparisons each check made.</summary>
    public required IReadOnlyDictionary<string, long> Checks { get; init; }

    public required long Acknowledged { get; init; }

    public required long Lost { get; init; }

    public required long StaleWritesRefused { get; init; }

    public required int Kills { get; init; }

    public required IReadOnlyList<FalseFailoverNote> FalseFailovers { get; init; }

    /// <summary>Event counts, by name.</summary>
    public required IReadOnlyDictionary<string, long> Events { get; init; }

    /// <summary>How often members reached each failpoint.</summary>
    public required IReadOnlyDictionary<string, long> Steps { get; init; }

    /// <summary>See <see cref="RoundSettings.Approvals"/>.</summary>
    public required int? Approvals { get; init; }

    /// <summary>The harness error that aborted the round before the final progress check, or null.</summary>
    public required string? TestFault { get; init; }

    /// <summary>Whether <see cref="TestFault"/> is a failure to set up a fault, which further rounds would only repeat.</summary>
    public bool IsSetupFailure { get; init; }

    /// <summary>Creates the result of a round that produced nothing but a harness error.</summary>
    public static RoundResult OfTestFault(RoundSettings settings, string error) => new()
    {
        Group = settings.Group,
        Seed = settings.Seed,
        Members = 0,
        Settings = [],
        Seconds = 0,
        Faults = [],
        Vacancies = [],
        Violations = [],
        Checks = new Dictionary<string, long>(),
        Acknowledged = 0,
        Lost = 0,
        StaleWritesRefused = 0,
        Kills = 0,
        FalseFailovers = [],
        Events = new Dictionary<string, long>(),
        Steps = new Dictionary<string, long>(),
        Approvals = settings.Approvals,
        TestFault = error,
    };
}
