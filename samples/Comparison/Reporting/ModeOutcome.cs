namespace Comparison.Reporting;

/// <summary>The measurements of one mode in one scenario.</summary>
internal sealed record ModeOutcome
{
    public required string Mode { get; init; }

    /// <summary>All vacancies since the fault began.</summary>
    public required IReadOnlyList<VacancyFigure> Vacancies { get; init; }

    /// <summary>The number of tasks completed during the observation.</summary>
    public required long TasksDone { get; init; }

    /// <summary>How many tasks waited longer than a second for their result.</summary>
    public required int TasksDelayed { get; init; }

    public required int TasksAcknowledged { get; init; }

    /// <summary>Acknowledged tasks that never got a result. Any value other than 0 is a bug.</summary>
    public required int TasksLost { get; init; }

    /// <summary>Results that were recorded twice. Any value other than 0 is a bug.</summary>
    public required long RecordedTwice { get; init; }

    /// <summary>Writes that the database rejected because of a stale term.</summary>
    public required long RefusedWrites { get; init; }

    /// <summary>How often the leadership moved to another member.</summary>
    public required int LeaderChanges { get; init; }

    /// <summary>Promotion requests that were opened.</summary>
    public required int Requests { get; init; }

    /// <summary>Approvals that the simulated operator gave.</summary>
    public required int OperatorActions { get; init; }

    /// <summary>The operator's randomly drawn reaction times for those approvals.</summary>
    public required IReadOnlyList<double> ReactionSeconds { get; init; }

    /// <summary>Tasks done in each second of the observation.</summary>
    public required IReadOnlyList<double> DonePerSecond { get; init; }

    /// <summary>The violated invariants (one leader, increasing terms), or empty if there are none.</summary>
    public required IReadOnlyList<string> Violations { get; init; }

    /// <summary>The observer's maximum wake-up delay, which indicates how overloaded the machine was.</summary>
    public double MostLateSeconds { get; init; }

    public double WithoutLeaderSeconds => Vacancies.Sum(vacancy => vacancy.Seconds);

    /// <summary>Whether the observation ended during a vacancy, so that <see cref="WithoutLeaderSeconds"/> is only a lower bound.</summary>
    public bool IsCutOff => Vacancies.Any(vacancy => vacancy.End == VacancyEnd.Open);

    public int FalsePromotions => Vacancies.Count(vacancy => vacancy.IsFalse);
}
