namespace Comparison.Scripting;

/// <summary>The simulated operator: reaction times are log-normal.</summary>
/// <param name="MedianSeconds">The median reaction time.</param>
/// <param name="Spread">
/// The standard deviation of the logarithm. Two thirds of the times are within a factor of e^Spread of the median.
/// </param>
internal sealed record OperatorSettings(double MedianSeconds, double Spread);
