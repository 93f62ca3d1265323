using Comparison.Faults;

namespace Comparison.Serving;

/// <summary>The body of a request to select or inject a fault. All fields are optional.</summary>
/// <param name="Seconds">The duration of the fault.</param>
/// <param name="Predictions">The predicted seconds without a leader, by mode key.</param>
/// <param name="IsSecret">Whether the page hides the fault, as for a surprise.</param>
internal sealed record FaultRequest(double? Seconds = null, IReadOnlyDictionary<string, double>? Predictions = null, bool IsSecret = false)
{
    private const double MaxSeconds = 600;

    /// <summary>Returns a validation error, or null.</summary>
    /// <param name="fault">The fault that was clicked on.</param>
    /// <param name="modes">The clusters' keys.</param>
    public string? Problem(FaultInfo fault, IEnumerable<string> modes)
    {
        if (Seconds is not (null or (>= 1 and <= MaxSeconds)))
        {
            return $"seconds: must be from 1 to {MaxSeconds}.";
        }

        if (Predictions?.Keys.FirstOrDefault(key => !modes.Contains(key)) is { } unknown)
        {
            return $"predictions: unknown cluster '{unknown}'; expected one of {string.Join(", ", modes)}.";
        }

        if (Predictions?.Values.Any(value => value is not (>= 0 and <= MaxSeconds)) == true)
        {
            return $"predictions: must be from 0 to {MaxSeconds} seconds.";
        }

        return IsSecret && !Surprise.CanBe(fault) ? $"isSecret: {fault.Key} cannot be a surprise." : null;
    }
}
