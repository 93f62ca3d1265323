using System.Globalization;

namespace Failover.Benchmarks;

/// <summary>The samples of one measurement.</summary>
internal sealed record Samples(string What, IReadOnlyList<double> Values, string Build = "")
{
    public const string Header = "| Measurement | Build | Runs | Min | Median | p95 | Max |\n| --- | --- | --- | --- | --- | --- | --- |";

    public double Median => Percentile(50);

    /// <summary>The nearest-rank percentile, which is always one of the samples.</summary>
    public double Percentile(int percent) =>
        Values.Count == 0 ? double.NaN : Values.Order().ElementAt(Math.Max(0, (int)Math.Ceiling(percent * Values.Count / 100.0) - 1));

    public string ToRow() => string.Create(
        CultureInfo.InvariantCulture,
        $"| {What} | {Build} | {Values.Count} | {Percentile(0):F1} | {Median:F1} | {Percentile(95):F1} | {Percentile(100):F1} |");
}
