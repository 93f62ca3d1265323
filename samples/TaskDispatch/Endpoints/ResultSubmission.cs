namespace TaskDispatch.Endpoints;

/// <summary>Body of <c>POST /work/{id}/result</c>.</summary>
public sealed record ResultSubmission(string Worker, string Result);
