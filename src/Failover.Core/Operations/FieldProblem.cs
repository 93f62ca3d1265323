namespace Failover.Operations;

/// <summary>An invalid field of an operator command.</summary>
/// <param name="Field">The field's name in the management API.</param>
/// <param name="Message">The rule that its value breaks.</param>
internal sealed record FieldProblem(string Field, string Message);
