namespace Comparison.Columns;

/// <summary>Whether an operator command took effect, with the cluster's message.</summary>
internal sealed record Decision(bool Done, string Message);
