namespace Failover.Configuration;

/// <summary>Explains how to declare an election in a process that may only observe it.</summary>
internal static class ElectionAdvice
{
    /// <summary>
    /// Gives both choices, because a plain <c>AddElection</c> lets an observer lead without doing the work. The <c>Candidate</c> setting is
    /// not suggested. In a shared file it would also apply to the worker, and nothing would do the work.
    /// </summary>
    public static string Declare(string name) =>
        $"If another program does the work, call AddElection(\"{name}\", e => e.Candidate = false). " +
        $"If this one does, call AddElection(\"{name}\").";
}
