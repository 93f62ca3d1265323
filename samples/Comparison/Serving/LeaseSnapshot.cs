namespace Comparison.Serving;

/// <summary>A lease, as shown in the plot. All times are in seconds before now.</summary>
/// <param name="From">The first renewal.</param>
/// <param name="Renewed">The last renewal, after which it runs down.</param>
/// <param name="Expires">When it reaches zero. Negative if that is in the future.</param>
/// <param name="To">The end of the drawing.</param>
internal sealed record LeaseSnapshot(double From, double Renewed, double Expires, double To);
