namespace Comparison.Columns;

/// <summary>One entry in a column's event log.</summary>
/// <param name="At">Seconds since the comparison began.</param>
/// <param name="Text">What happened.</param>
internal sealed record LogEntry(double At, string Text);
