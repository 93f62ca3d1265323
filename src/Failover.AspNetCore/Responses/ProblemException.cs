namespace Failover.AspNetCore.Responses;

/// <summary>Aborts a request with a problem details response.</summary>
internal sealed class ProblemException(Problem problem) : Exception(problem.Detail)
{
    /// <summary>Creates a rejection with the given status code.</summary>
    public ProblemException(int status, string detail, string? field = null)
        : this(Problems.Create(status, detail) with { Field = field })
    {
    }

    /// <summary>The response body.</summary>
    public Problem Problem { get; } = problem;
}
