namespace Comparison.Columns;

/// <summary>The result of an operator command.</summary>
/// <param name="Done">Whether it took effect.</param>
/// <param name="Message">The cluster's response.</param>
internal sealed record Decision(bool Done, string Message);
