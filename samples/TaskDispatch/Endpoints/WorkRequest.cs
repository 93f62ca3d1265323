namespace TaskDispatch.Endpoints;

/// <summary>Body of <c>POST /work/next</c>.</summary>
/// <param name="Worker">The worker that requests a task.</param>
public sealed record WorkRequest(string Worker);
