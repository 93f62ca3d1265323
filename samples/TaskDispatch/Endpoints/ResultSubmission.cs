namespace TaskDispatch.Endpoints;

/// <summary>Body of <c>POST /work/{id}/result</c>.</summary>
/// <param name="Worker">The worker that computed the result.</param>
/// <param name="Result">The computed result.</param>
public sealed record ResultSubmission(string Worker, string Result);
