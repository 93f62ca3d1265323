namespace Comparison.Reporting;

/// <summary>A measured vacancy.</summary>
internal sealed record VacancyFigure(VacancyEnd End, double Seconds)
{
    /// <summary>The time until a promotion request was opened, or null if there was none.</summary>
    public double? AskedAfterSeconds { get; init; }

    /// <summary>How long that request waited for the operator's approval, or 0 if it was not approved.</summary>
    public double OperatorSeconds { get; init; }

    /// <summary>The time until the replaced leader's process was back in the cluster, or null if it never returned.</summary>
    public double? OldLeaderBackAfterSeconds { get; init; }

    /// <summary>Whether the promotion was false.</summary>
    public bool IsFalse { get; init; }
}
