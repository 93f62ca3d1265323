namespace Comparison.Reporting;

/// <summary>The yearly cost of a mode, computed from the measurements and the assumed fault rates.</summary>
/// <param name="DowntimeMinutes">Expected time without a leader.</param>
/// <param name="FalsePromotions">Expected false promotions.</param>
/// <param name="PagesAtNight">How often an operator is paged at night.</param>
/// <param name="LossMinutes">The downtime plus the cost of the false promotions.</param>
internal sealed record YearFigures(double DowntimeMinutes, double FalsePromotions, double PagesAtNight, double LossMinutes)
{
    private const double MinutesPerYear = 365.25 * 24 * 60;

    /// <summary>The fraction of the year with a leader.</summary>
    public double Availability => Math.Max(0, 1 - (DowntimeMinutes / MinutesPerYear));

    /// <summary>The availability in nines, such as 3 for 99.9 %. Capped at 9.</summary>
    public double Nines => DowntimeMinutes <= 0 ? 9 : Math.Clamp(-Math.Log10(DowntimeMinutes / MinutesPerYear), 0, 9);
}
